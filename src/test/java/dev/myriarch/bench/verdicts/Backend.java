package dev.myriarch.bench.verdicts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Stands in for the OTLP/HTTP destinations of one fleet: checks the API key, and enters the items
 * in a request's bytes into the ledger. The path names the host, the destination, and how that
 * behaves; see {@code verdicts/README.md}. Thread-safe.
 */
final class Backend implements AutoCloseable {
    private static final String API_KEY = "key-of-the-benchmark";
    private static final Pattern PATH =
            Pattern.compile("/([^/]+)(?:/([a-z]+))?(?:/([a-z-]+)-(\\d+))?/v1/\\w+");
    private static final String REJECTION = "timestamp too old";
    private static final String NGINX_STATUS =
            """
            Active connections: 3\s
            server accepts handled requests
             7 7 21\s
            Reading: 0 Writing: 1 Waiting: 2\s
            """;

    private final Ledger ledger;
    private final HttpServer server;

    /** Bound and not listening, so that connections are refused and nothing else takes the port. */
    private final Socket closed = new Socket();

    private final Map<String, Integer> statuses = new ConcurrentHashMap<>();
    private final Map<String, Usage> usages = new ConcurrentHashMap<>();

    /** Of one path. */
    private record Usage(Instant first, AtomicInteger requests) {}

    Backend(Ledger ledger) throws IOException {
        this.ledger = ledger;
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        closed.bind(anyPort);
        server = HttpServer.create(anyPort, 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::receive);
        server.createContext(
                "/nginx_status",
                exchange -> respond(exchange, 200, NGINX_STATUS.getBytes(StandardCharsets.UTF_8)));
        server.start();
    }

    /** The variables with which a host's configuration finds the backend. */
    Map<String, String> environment(String host) {
        String address = "127.0.0.1:" + server.getAddress().getPort();
        return Map.of(
                "BACKEND",
                "http://" + address + "/" + host,
                "BACKEND_ADDRESS",
                address,
                "CLOSED_ADDRESS",
                "127.0.0.1:" + closed.getLocalPort(),
                "API_KEY",
                API_KEY);
    }

    /** From now on a destination responds with this status; 200 ends the outage. */
    void respondWith(String destination, int status) {
        statuses.put(destination, status);
    }

    private void receive(HttpExchange exchange) throws IOException {
        String request = new String(body(exchange), StandardCharsets.ISO_8859_1);
        Matcher path = PATH.matcher(exchange.getRequestURI().getPath());
        if (!path.matches()) {
            respond(exchange, 404, new byte[0]);
            return;
        }
        String destination = path.group(2) == null ? "logs" : path.group(2);
        String quirk = path.group(3) == null ? "" : path.group(3);
        int value = quirk.isEmpty() ? 0 : Integer.parseInt(path.group(4));
        List<MatchResult> items = Ledger.itemsIn(request);
        int status =
                API_KEY.equals(exchange.getRequestHeaders().getFirst("api-key"))
                        ? statuses.getOrDefault(destination, 200)
                        : 401;
        if (status == 200) {
            Usage usage =
                    usages.computeIfAbsent(
                            path.group(), _ -> new Usage(Instant.now(), new AtomicInteger()));
            status = status(quirk, value, usage, items.size());
        }
        int rejected = status == 200 && quirk.equals("rejects") ? items.size() * value / 100 : 0;
        if (status == 200) {
            ledger.arrived(
                    path.group(1), destination, request, items.subList(rejected, items.size()));
        }
        exchange.getResponseHeaders().set("Content-Type", "application/x-protobuf");
        respond(exchange, status, rejected == 0 ? new byte[0] : partialSuccess(rejected));
    }

    private static int status(String quirk, int value, Usage usage, int items) {
        int number = usage.requests.incrementAndGet();
        return switch (quirk) {
            case "", "rejects" -> 200;
            case "max-items" -> items > value ? 413 : 200;
            case "expires" -> usage.first.plusSeconds(value).isBefore(Instant.now()) ? 403 : 200;
            case "fails-every" -> number % value == 0 ? 400 : 200;
            case "throttles-every" -> number % value == 0 ? 429 : 200;
            case "slow" -> {
                try {
                    Thread.sleep(value);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                yield 200;
            }
            default -> 404;
        };
    }

    /** An export response in protobuf; the count is a varint of two bytes. */
    private static byte[] partialSuccess(int rejected) {
        char[] head = {
            0x0a,
            (char) (5 + REJECTION.length()),
            0x08,
            (char) ((rejected & 0x7f) | 0x80),
            (char) (rejected >> 7),
            0x12,
            (char) REJECTION.length()
        };
        return (new String(head) + REJECTION).getBytes(StandardCharsets.ISO_8859_1);
    }

    static byte[] body(HttpExchange exchange) throws IOException {
        boolean isGzip = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"));
        InputStream raw = exchange.getRequestBody();
        try (InputStream in = isGzip ? new GZIPInputStream(raw) : raw) {
            return in.readAllBytes();
        }
    }

    static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() throws IOException {
        server.stop(0);
        closed.close();
    }
}
