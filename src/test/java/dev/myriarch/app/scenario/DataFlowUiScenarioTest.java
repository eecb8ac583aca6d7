package dev.myriarch.app.scenario;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Chromium opens the data flow pages of a server that a real collector reports to. One of its
 * backends responds 401. web/e2e/flow.mjs sends the traffic and has the assertions;
 * web/e2e/verdict.mjs has those for the page of a rollout whose canary loses its data.
 */
final class DataFlowUiScenarioTest {

    private static final Duration SOON = Duration.ofMinutes(2);

    private static final String EDGE =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec: {waves: [{name: all, percent: 100, requireApproval: true}]}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: edge}
            spec:
              selector: {matchAttributes: {site.type: edge}}
              blueprint: edge
              selfTelemetry: {enabled: true, interval: 5s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: edge}
            spec:
              config:
                receivers:
                  otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
                  host_metrics: {collection_interval: 1s, scrapers: {memory: {}, load: {}}}
                processors:
                  memory_limiter: {check_interval: 1s, limit_mib: 1024}
                  filter/debug: {logs: {log_record: ['severity_text == "DEBUG"']}}
                  resource/site: {attributes: [{key: site, value: berlin, action: upsert}]}
                  batch: {timeout: 200ms}
                exporters:
                  otlp_http/gateway: {endpoint: "http://127.0.0.1:PORT/ok"}
                  otlp_http/siem: {endpoint: "http://127.0.0.1:PORT/denied"}
                service:
                  pipelines:
                    logs:
                      receivers: [otlp]
                      processors: [memory_limiter, filter/debug, batch]
                      exporters: [otlp_http/gateway]
                    logs/passwords:
                      receivers: [otlp]
                      processors: [resource/site, batch]
                      exporters: [otlp_http/siem]
                    metrics:
                      receivers: [otlp, host_metrics]
                      processors: [memory_limiter, batch]
                      exporters: [otlp_http/gateway]
                    traces:
                      receivers: [otlp]
                      processors: [memory_limiter, resource/site, batch]
                      exporters: [otlp_http/gateway]
            """;

    private static final String CANARY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec:
              waves: [{name: canary, count: 1}, {name: all, percent: 100}]
              healthWait: 60s
              failureThreshold: {maxFailed: 1}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: edge}
            spec:
              selector: {matchAttributes: {site.type: edge}}
              blueprint: edge
              selfTelemetry: {enabled: true, interval: 5s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: edge}
            spec:
              config:
                receivers:
                  host_metrics: {collection_interval: 1s, scrapers: {memory: {}, load: {}}}
                exporters:
                  otlp_http/gateway: {endpoint: "http://127.0.0.1:PORT/ok"}
                service:
                  telemetry:
                    metrics:
                      readers:
                        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
                  pipelines:
                    metrics: {receivers: [host_metrics], exporters: [otlp_http/gateway]}
            """;

    private final AtomicInteger exports = new AtomicInteger();

    @TempDir Path directory;

    @Test
    void pagesShowRatesAndTheErrorOfARealCollector() throws IOException {
        skipWithoutBrowserOrSupervisor();
        HttpServer backend = backend();
        String edge = EDGE.replace(":PORT", ":" + backend.getAddress().getPort());
        Path git = Files.createDirectories(directory.resolve("git"));
        Files.writeString(git.resolve("edge.yaml"), edge);
        Files.writeString(git.resolve("large.yaml"), largeFleet());
        try (DevServer server = DevServer.start(git, directory.resolve("state"), 0);
                Supervisor collector = collector(server, "edge-berlin-01")) {
            ApiClient api = server.api();
            Await.until(
                    "the collector runs its configuration",
                    SOON,
                    () -> ApiClient.text(api.get("/agents"), "items.0.state").equals("ok"));
            replace(git.resolve("edge.yaml"), changed(edge));
            walk("flow", server, collector);
        } finally {
            backend.stop(0);
        }
    }

    @Test
    void rolloutPageLeadsWithTheLossOfARealCanary() throws IOException {
        skipWithoutBrowserOrSupervisor();
        HttpServer backend = backend();
        String edge = CANARY.replace(":PORT", ":" + backend.getAddress().getPort());
        Path git = Files.createDirectories(directory.resolve("git"));
        Files.writeString(git.resolve("edge.yaml"), edge);
        try (DevServer server = DevServer.start(git, directory.resolve("state"), 0);
                Supervisor collector = collector(server, "edge-berlin-01");
                Supervisor _ = collector(server, "edge-berlin-02")) {
            Await.until(
                    "both collectors run their configuration",
                    SOON,
                    () ->
                            ApiClient.at(server.api().get("/agents?configSync=in_sync"), "total")
                                    .equals(Optional.of(Value.of(2))));
            exports.set(0);
            // Each collector exports once a second, so this takes six of their reports.
            Await.until("the collectors have a baseline", SOON, () -> exports.get() >= 60);
            replace(git.resolve("edge.yaml"), edge.replace("/ok\"", "/denied\""));
            walk("verdict", server, collector);
        } finally {
            backend.stop(0);
        }
    }

    private static void skipWithoutBrowserOrSupervisor() {
        Skip.unless(
                Browser.isAvailable() && Supervisor.folder().isPresent(),
                DataFlowUiScenarioTest.class,
                "needs CHROMIUM, a built UI and the real supervisor; scripts/check sets them up");
    }

    private void replace(Path file, String text) throws IOException {
        Files.move(
                Files.writeString(directory.resolve("next"), text),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Its rollout waits for approval, so the collector keeps the first configuration. */
    private static String changed(String edge) {
        return edge.replace("/denied\"", "/ok\"")
                .replace("[otlp, host_metrics]", "[otlp]")
                .replace("[resource/site, batch]", "[memory_limiter, resource/site, batch]");
    }

    /** 50 components in 10 pipelines, two of them connectors. The fleet has no agents. */
    private static String largeFleet() {
        StringBuilder pipelines = new StringBuilder();
        for (int i = 0; i < 10; i++) {
            String signal = List.of("logs", "metrics", "traces").get(i / 4);
            pipelines.append(
                    "%s/team_%d: {receivers: [otlp/in_%d, %s], processors: %s, exporters: [debug/out_%d, %s]}, "
                            .formatted(
                                    signal,
                                    i,
                                    i,
                                    i % 4 == 3
                                            ? "forward/link_" + i / 4
                                            : "otlp/in_" + (10 + i / 4),
                                    IntStream.rangeClosed(i * 2, i * 2 + 1 + i % 5)
                                            .mapToObj(step -> "batch/step_" + step % 22)
                                            .toList(),
                                    i,
                                    i % 4 == 2
                                            ? "forward/link_" + i / 4
                                            : "debug/out_" + (10 + i / 4)));
        }
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: large}
        spec: {selector: {matchAttributes: {site.type: large}}, blueprint: large}
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: Blueprint
        metadata: {name: large}
        spec:
          config:
            receivers: %s
            processors: %s
            exporters: %s
            connectors: %s
            service: {pipelines: {%s}}
        """
                .formatted(
                        section("otlp/in_%d: {protocols: {grpc: {}}}", 13),
                        section("batch/step_%d: {}", 22),
                        section("debug/out_%d: {}", 13),
                        section("forward/link_%d: {}", 2),
                        pipelines);
    }

    private static String section(String component, int count) {
        return IntStream.range(0, count)
                .mapToObj(component::formatted)
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private HttpServer backend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        exports.incrementAndGet();
                        boolean accepted = exchange.getRequestURI().getPath().startsWith("/ok");
                        exchange.sendResponseHeaders(accepted ? 200 : 401, -1);
                    }
                });
        backend.start();
        return backend;
    }

    private Supervisor collector(DevServer server, String host) throws IOException {
        return Supervisor.start(
                Supervisor.Setup.of(
                                Supervisor.folder().orElseThrow(),
                                server.url(),
                                server.enrollmentToken(),
                                Files.createDirectories(directory.resolve(host)))
                        .withHostName(host)
                        .withApplyTimeout(Duration.ofSeconds(10)));
    }

    private static void walk(String script, DevServer server, Supervisor collector) {
        String otlp = "http://127.0.0.1:" + collector.otlpHttpPort();
        Browser.run(server, script + ".mjs", Map.of("OTLP_URL", otlp), Duration.ofMinutes(8));
    }
}
