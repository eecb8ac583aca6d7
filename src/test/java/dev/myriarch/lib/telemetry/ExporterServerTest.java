package dev.myriarch.lib.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A receiver with moods; a real one is in TelemetryScenarioTest. */
class ExporterServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final MetricRegistry metrics = new MetricRegistry();
    private final List<String> received = new CopyOnWriteArrayList<>();

    /** Statuses of the next answers; then 200. */
    private final Queue<Integer> moods = new ArrayDeque<>();

    private byte[] answer = {};
    private ThreadHttpServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                ThreadHttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.defaults());
        server.createContext("/", this::take);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(Duration.ofSeconds(1));
    }

    private void take(HttpExchange exchange) throws IOException {
        byte[] body = new GZIPInputStream(exchange.getRequestBody()).readAllBytes();
        received.add(
                "%s %s %s"
                        .formatted(
                                exchange.getRequestURI().getPath(),
                                exchange.getRequestHeaders().getFirst("X-Key"),
                                new String(body, StandardCharsets.ISO_8859_1)));
        exchange.getResponseHeaders().set("Retry-After", "0");
        Integer mood = moods.poll();
        if (mood != null && mood == 204) {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
            return;
        }
        exchange.sendResponseHeaders(mood == null ? 200 : mood, Math.max(answer.length, 1));
        exchange.getResponseBody().write(answer.length == 0 ? new byte[1] : answer);
        exchange.close();
    }

    private Exporter exporter() {
        Exporter exporter =
                new Exporter(
                        new Exporter.Settings(
                                URI.create(
                                        "http://127.0.0.1:%d/base/"
                                                .formatted(server.getAddress().getPort())),
                                () -> Map.of("X-Key", "key"),
                                Set.of(Signal.TRACES),
                                Duration.ofHours(1),
                                Duration.ofMillis(1)),
                        new Resource("1.2.3", "replica", "test"),
                        new Outbound(
                                        new Outbound.Settings(
                                                List.of(Cidr.parse("127.0.0.0/8")),
                                                Optional.empty(),
                                                Optional.empty()))
                                .http(),
                        metrics,
                        new ExportCounts(metrics));
        exporter.start();
        return exporter;
    }

    private void awaitCount(String result, int count) {
        String line =
                "myriarch_otlp_records_total{signal=\"traces\",result=\"%s\"} %d\n"
                        .formatted(result, count);
        Await.until(line, LIMIT, () -> metrics.expose().contains(line));
    }

    @Test
    void whoeverIsBusyIsAskedAgainWithTheSame() {
        moods.addAll(List.of(503, 429));
        try (Exporter exporter = exporter()) {
            exporter.tracer().run("work", () -> {});
            awaitCount("sent", 1);
        }
        assertThat(received)
                .hasSize(3)
                .allMatch(request -> request.startsWith("/base/v1/traces key "))
                .allMatch(request -> request.contains("work"));
        assertThat(received.get(2)).isEqualTo(received.get(0));
    }

    @Test
    void anySuccessStatusCountsAsDelivered() {
        moods.add(204);
        try (Exporter exporter = exporter()) {
            exporter.tracer().run("work", () -> {});
            awaitCount("sent", 1);
        }
        assertThat(received).hasSize(1);
    }

    @Test
    void whatIsRefusedIsNotSentAgain() {
        moods.add(400);
        try (Exporter exporter = exporter()) {
            exporter.tracer().run("work", () -> {});
            awaitCount("refused", 1);
        }
        assertThat(received).hasSize(1);
    }

    @Test
    void partOfARequestCanBeRefused() {
        answer = new byte[] {0x0a, 2, 0x08, 1}; // partial_success {rejected_spans: 1}
        try (Exporter exporter = exporter()) {
            exporter.tracer().run("outer", () -> {});
            awaitCount("refused", 1);
        }
        assertThat(received).hasSize(1);
    }

    /** Nobody measured waits, and the end does not wait for somebody who does not answer. */
    @Test
    void theEndGivesUpWhatNobodyTakes() {
        Exporter exporter = exporter();
        server.stop(Duration.ZERO);
        exporter.tracer().run("work", () -> {});
        exporter.close();
        awaitCount("failed", 1);
        exporter.tracer().run("too late", () -> {});
        awaitCount("dropped", 1);
    }
}
