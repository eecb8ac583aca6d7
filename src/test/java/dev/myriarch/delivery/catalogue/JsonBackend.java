package dev.myriarch.delivery.catalogue;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.JsonPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Keeps the OTLP requests that an exporter with {@link #SETTINGS} sends. Thread-safe. */
final class JsonBackend implements AutoCloseable {
    static final String SETTINGS = "encoding: json, compression: none";
    static final String RESOURCES = "resourceLogs";
    static final String RECORDS = "resourceLogs.scopeLogs.logRecords";
    static final String POINTS = "resourceMetrics.scopeMetrics.metrics.sum.dataPoints";

    private final List<Value> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private volatile boolean isDown;

    JsonBackend() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        Value request = Json.read(exchange.getRequestBody().readAllBytes());
                        exchange.sendResponseHeaders(
                                !isDown && requests.add(request) ? 200 : 503, -1);
                    }
                });
        server.start();
    }

    /** The parameter of the entry otlp-http. */
    String endpoint() {
        return "endpoint=http://127.0.0.1:" + server.getAddress().getPort();
    }

    void setDown(boolean down) {
        isDown = down;
    }

    /**
     * @param path keys with dots between them; a list stands for its elements
     */
    List<Value> all(String path) {
        return JsonPaths.all(List.copyOf(requests), path);
    }

    List<Value> await(String path, Predicate<List<Value>> isComplete) {
        Await.patiently(
                () -> "more than %d of %s".formatted(all(path).size(), path),
                Duration.ofMinutes(1),
                () -> isComplete.test(all(path)));
        return all(path);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
