package dev.myriarch.bench.verdicts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/** Passes the collectors' self-telemetry on to the server, and keeps a copy. Thread-safe. */
final class ReportRecorder implements AutoCloseable {
    private final HttpServer listener;
    private final Map<String, Queue<CaseRecording.Report>> reports = new ConcurrentHashMap<>();

    ReportRecorder() throws IOException {
        listener = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        listener.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    }

    void start(URI server) {
        listener.createContext("/", exchange -> forward(exchange, server));
        listener.start();
    }

    String url(Case change) {
        return "http://127.0.0.1:%d/%s".formatted(listener.getAddress().getPort(), change.name());
    }

    List<CaseRecording.Report> take(Case change) {
        Queue<CaseRecording.Report> all = reports.remove(change.name());
        return all == null ? List.of() : List.copyOf(all);
    }

    private void forward(HttpExchange exchange, URI server) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", 3);
        byte[] body = Backend.body(exchange);
        reports.computeIfAbsent(path[1], _ -> new ConcurrentLinkedQueue<>())
                .add(new CaseRecording.Report(Instant.now(), path[2].endsWith("logs"), body));
        HttpURLConnection connection =
                (HttpURLConnection) server.resolve("/otlp/" + path[2]).toURL().openConnection();
        connection.setDoOutput(true);
        for (String header : List.of("Authorization", "Content-Type")) {
            connection.setRequestProperty(header, exchange.getRequestHeaders().getFirst(header));
        }
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
        int status = connection.getResponseCode();
        if (status == 200) {
            connection.getInputStream().close();
        }
        Backend.respond(exchange, status, new byte[0]);
    }

    @Override
    public void close() {
        listener.stop(0);
    }
}
