package dev.myriarch.delivery.catalogue.loss;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.delivery.temporary.TemporaryConfig;
import dev.myriarch.lib.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Everything that a collector connects to: the destinations, each below its name, the server of a
 * temporary change, and the status page of nginx. Thread-safe.
 */
final class Backend implements AutoCloseable {
    /** The destination that {@code myrctl init} writes. */
    static final String MAIN = "main";

    static final String STATUS_PATH = "/status";

    private static final byte[] STATUS =
            """
            Active connections: 1\s
            server accepts handled requests
             1 1 1\s
            Reading: 0 Writing: 1 Waiting: 0\s
            """
                    .getBytes(StandardCharsets.UTF_8);

    private final Map<String, Queue<Exported>> exported = new ConcurrentHashMap<>();
    private final Set<String> down = ConcurrentHashMap.newKeySet();
    private final Set<String> temporaryPaths = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    Backend() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::receive);
        server.start();
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            byte[] body = exchange.getRequestBody().readAllBytes();
            String destination = path.split("/", -1)[1];
            if (path.equals(STATUS_PATH)) {
                exchange.sendResponseHeaders(200, STATUS.length);
                exchange.getResponseBody().write(STATUS);
            } else if (down.contains(destination)) {
                exchange.sendResponseHeaders(503, -1);
            } else {
                if (path.startsWith(TemporaryConfig.PATH)) {
                    temporaryPaths.add(path);
                } else {
                    queue(destination).addAll(Exported.allOf(Json.read(body)));
                }
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void stop(String destination) {
        down.add(destination);
    }

    void recover() {
        down.clear();
    }

    List<Exported> got(String destination) {
        return List.copyOf(queue(destination));
    }

    /** The number of records from {@link Traffic} at all destinations. */
    long progress() {
        return exported.values().stream()
                .flatMap(Queue::stream)
                .filter(each -> !each.id().isEmpty())
                .count();
    }

    boolean gotTemporary(String signal) {
        return temporaryPaths.contains(TemporaryConfig.PATH + signal);
    }

    private Queue<Exported> queue(String destination) {
        return exported.computeIfAbsent(destination, _ -> new ConcurrentLinkedQueue<>());
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
