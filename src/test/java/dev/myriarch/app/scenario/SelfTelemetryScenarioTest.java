package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The oldest and the current real collector, with self-telemetry to an endpoint that fails. */
class SelfTelemetryScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int HANG = 0;
    private static final List<Supervisor.Versions> VERSIONS =
            List.of(Supervisor.Versions.OLDEST, Supervisor.Versions.CURRENT);

    @TempDir Path folder;

    private final TestCertificate authority = TestCertificate.authority("private CA");
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Supervisor> supervisors = new ArrayList<>();
    private final List<HttpServer> mocks = new ArrayList<>();

    /** Each as "path authorization body". */
    private final Set<String> reports = ConcurrentHashMap.newKeySet();

    private final Set<String> delivered = ConcurrentHashMap.newKeySet();
    private volatile int status = 200;

    @BeforeEach
    void findPeers() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds"
                        + " it (needs a Go toolchain)");
    }

    @AfterEach
    void stop() {
        supervisors.forEach(Supervisor::close);
        mocks.forEach(mock -> mock.stop(0));
        client.close();
    }

    @Test
    void collectorsReportAndKeepWorkingWhenTheEndpointRefusesHangsOrIsDown() throws Exception {
        HttpServer endpoint = startEndpoint();
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(repository.resolve("all.yaml"), objects(endpoint, startBackend()));
        try (DevServer server = DevServer.start(repository, folder.resolve("state"), 0)) {
            for (Supervisor.Versions versions : VERSIONS) {
                supervisors.add(start(server, versions));
            }
            awaitVerified(server);
            awaitReports(server);
            assertTokenIsNotShown(server);
            for (Supervisor supervisor : supervisors) {
                assertThat(
                                send(
                                        HttpRequest.newBuilder(
                                                local(supervisor.metricsPort(), "/metrics"))))
                        .contains("otelcol_process_uptime");
            }

            for (int failure : List.of(401, HANG)) {
                status = failure;
                reports.clear();
                awaitReport(server, "metrics");
                assertPipelinesDeliver();
            }

            // A collector that the supervisor had to kill would not have written this error.
            supervisors.parallelStream().forEach(Supervisor::stop);
            assertThat(supervisors)
                    .allSatisfy(each ->
                            assertThat(each.collectorLog())
                                    .contains("failed to shutdown meter provider"));

            endpoint.stop(0);
            supervisors.forEach(Supervisor::close);
            supervisors.clear();
            for (Supervisor.Versions versions : VERSIONS) {
                supervisors.add(start(server, versions));
            }
            awaitVerified(server);
            assertPipelinesDeliver();

            // The previous collector exits with 1 now, which must not count as a failed change.
            // A restarted supervisor can have no effective configuration for a moment.
            changeExporter(repository.resolve("all.yaml"));
            Await.patiently(
                    () -> "both have the new configuration: " + agents(server),
                    LIMIT,
                    () ->
                            agents(server).stream()
                                    .allMatch(agent ->
                                            server.api()
                                                    .find(
                                                            "/agents/"
                                                                    + text(agent, "id")
                                                                    + "/effective-config")
                                                    .toString()
                                                    .contains("17s")));
            awaitVerified(server);
            assertPipelinesDeliver();
        }
    }

    private static String objects(HttpServer endpoint, HttpServer backend) {
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: hosts}
        spec:
          blueprint: forward
          selfTelemetry: {enabled: true, interval: 5s, endpoint: "https://localhost:%d/otlp"}
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: RolloutPolicy
        metadata: {name: default}
        spec: {waves: [{name: all, percent: 100}], healthWait: 1s}
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: Blueprint
        metadata: {name: forward}
        spec:
          config:
            receivers:
              otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
            exporters:
              otlp_http: {endpoint: "http://127.0.0.1:%d"}
            service:
              telemetry:
                metrics:
                  readers:
                    - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
              pipelines:
                logs: {receivers: [otlp], exporters: [otlp_http]}
        """
                .formatted(endpoint.getAddress().getPort(), backend.getAddress().getPort());
    }

    private void changeExporter(Path file) throws IOException {
        String changed =
                Files.readString(file).replace("otlp_http: {", "otlp_http: {timeout: 17s, ");
        Files.move(
                Files.writeString(folder.resolve("next"), changed),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    private Supervisor start(DevServer server, Supervisor.Versions versions) throws IOException {
        Path peers = Supervisor.folder().orElseThrow();
        Path work = Files.createDirectories(folder.resolve(versions.collector()));
        Supervisor.Setup setup =
                Supervisor.Setup.of(peers, server.url(), server.enrollmentToken(), work)
                        .withVersions(versions)
                        .withApplyTimeout(Duration.ofSeconds(5))
                        .withEnvironment(
                                "MYRIARCH_CA_FILE",
                                authority.writeCertificate(work, "ca.pem").toString());
        return Supervisor.start(setup, setup.yamlWithoutBootstrapMetrics());
    }

    private void awaitVerified(DevServer server) {
        Await.patiently(
                () ->
                        "both are healthy and verified: "
                                + agents(server).stream()
                                        .map(agent ->
                                                server.api()
                                                        .get(
                                                                "/agents/"
                                                                        + text(agent, "id")
                                                                        + "/config-diff"))
                                        .toList()
                                + agents(server)
                                + supervisors.stream().map(Supervisor::collectorLog).toList(),
                LIMIT,
                () ->
                        ApiClient.at(
                                        server.api()
                                                .get(
                                                        "/agents?status=online&health=healthy&configSync=in_sync&configProof=verified"),
                                        "items.1")
                                .isPresent());
    }

    private void awaitReports(DevServer server) {
        awaitReport(server, "metrics");
        awaitReport(server, "logs");
    }

    private void awaitReport(DevServer server, String signal) {
        String start = "/otlp/v1/%s Bearer %s ".formatted(signal, server.enrollmentToken());
        for (Value agent : agents(server)) {
            Await.until(
                    signal + " of " + text(agent, "version"),
                    LIMIT,
                    () ->
                            reports.stream()
                                    .anyMatch(report ->
                                            report.startsWith(start)
                                                    && report.contains(text(agent, "id"))));
        }
    }

    /** Collector 0.149 reports the expanded header in its effective configuration. */
    private static void assertTokenIsNotShown(DevServer server) {
        for (Value agent : agents(server)) {
            for (String part :
                    List.of(
                            "",
                            "/events",
                            "/effective-config",
                            "/desired-config",
                            "/config-diff",
                            "/explain")) {
                assertThat(server.api().get("/agents/" + text(agent, "id") + part).toString())
                        .doesNotContain(server.enrollmentToken());
            }
        }
    }

    private void assertPipelinesDeliver() {
        for (Supervisor supervisor : supervisors) {
            String marker = UUID.randomUUID().toString();
            String logs =
                    "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[{\"body\":{\"stringValue\":\"%s\"}}]}]}]}"
                            .formatted(marker);
            Await.present(
                    "the receiver accepts a log record",
                    LIMIT,
                    Await.attempt(() ->
                            send(
                                    HttpRequest.newBuilder(
                                                    local(supervisor.otlpHttpPort(), "/v1/logs"))
                                            .header("Content-Type", "application/json")
                                            .POST(HttpRequest.BodyPublishers.ofString(logs)))));
            Await.until(
                    "the backend has the log record",
                    LIMIT,
                    () -> delivered.stream().anyMatch(body -> body.contains(marker)));
        }
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private static URI local(int port, String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    private static List<Value> agents(DevServer server) {
        return server.api().get("/agents").at("items").elementsOrEmpty();
    }

    private HttpServer startEndpoint() throws IOException {
        HttpsServer endpoint =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.setHttpsConfigurator(
                new HttpsConfigurator(authority.issue("localhost").serverContext()));
        endpoint.createContext(
                "/",
                exchange -> {
                    int response = status;
                    reports.add(
                            String.join(
                                    " ",
                                    exchange.getRequestURI().getPath(),
                                    exchange.getRequestHeaders().getFirst("Authorization"),
                                    body(exchange)));
                    if (response != HANG) {
                        exchange.sendResponseHeaders(response, -1);
                        exchange.close();
                    }
                });
        return started(endpoint);
    }

    private HttpServer startBackend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    delivered.add(body(exchange));
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        return started(backend);
    }

    private HttpServer started(HttpServer mock) {
        mocks.add(mock);
        mock.start();
        return mock;
    }

    private static String body(HttpExchange exchange) throws IOException {
        return new String(
                new GZIPInputStream(exchange.getRequestBody()).readAllBytes(),
                StandardCharsets.ISO_8859_1);
    }
}
