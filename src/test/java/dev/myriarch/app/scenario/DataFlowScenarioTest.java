package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real collectors report their data flow to a real server, while their backend accepts or rejects.
 */
class DataFlowScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** In the last pair, the collector reports an instance ID that is not the agent's. */
    private static final List<Supervisor.Versions> VERSIONS =
            List.of(
                    Supervisor.Versions.CURRENT,
                    Supervisor.Versions.OLDEST,
                    new Supervisor.Versions(
                            Supervisor.Versions.OLDEST.supervisor(),
                            Supervisor.Versions.CURRENT.collector()));

    private static final String LOG_RECORD =
            "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[{\"body\":{\"stringValue\":\"x\"}}]}]}]}";

    private static final String REPOSITORY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: hosts}
            spec:
              blueprint: forward
              selfTelemetry: {enabled: true, interval: 5s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: forward}
            spec:
              config:
                receivers:
                  otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
                exporters:
                  otlp_http/gateway: {endpoint: "http://127.0.0.1:BACKEND_PORT"}
                service:
                  telemetry:
                    metrics:
                      readers:
                        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
                  pipelines:
                    logs: {receivers: [otlp], exporters: [otlp_http/gateway]}
            """;

    @TempDir Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Supervisor> supervisors = new ArrayList<>();
    private volatile int backendStatus = 200;

    @Test
    void showsRatesThenFailingExportsWithTheirErrorThenRecovery() throws Exception {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds"
                        + " it (needs a Go toolchain)");
        HttpServer backend = startBackend();
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(
                repository.resolve("all.yaml"),
                REPOSITORY.replace("BACKEND_PORT", String.valueOf(backend.getAddress().getPort())));
        try (DevServer server = DevServer.start(repository, folder.resolve("state"), 0)) {
            for (Supervisor.Versions versions : VERSIONS) {
                supervisors.add(start(server, versions));
            }
            ApiClient api = server.api();
            await(
                    api,
                    "/fleets/hosts/flow",
                    flow ->
                            number(flow, "agentsReporting") == 3
                                    && number(flow, "topAgents.2.totals.signals.0.sent") > 0);
            Value healthy = api.get("/fleets/hosts/flow");
            assertThat(number(healthy, "agentsDropping")).isZero();
            assertThat(number(healthy, "totals.memoryBytes")).isPositive();
            List<String> agents =
                    IntStream.range(0, VERSIONS.size())
                            .mapToObj(
                                    i -> "/agents/" + text(healthy, "topAgents." + i + ".agentId"))
                            .toList();

            backendStatus = 401;
            for (String agent : agents) {
                await(
                        api,
                        agent + "/flow",
                        flow ->
                                ApiClient.at(flow, "dropping").isPresent()
                                        && ApiClient.at(flow, "components.0.lastError")
                                                .isPresent());
                Value flow = api.get(agent + "/flow");
                assertThat(text(flow, "dropping.message"))
                        .isEqualTo("otlp_http/gateway: exports of logs are failing");
                assertThat(text(flow, "components.0.lastError.message")).contains("401");
                assertThat(text(flow, "components.0.lastError.cause"))
                        .startsWith("401 Unauthorized");
                await(
                        api,
                        agent + "/logs",
                        logs ->
                                text(logs, "items.0.message").contains("401")
                                        && number(logs, "items.0.count") > 1);
            }

            backendStatus = 200;
            for (String agent : agents) {
                await(
                        api,
                        agent + "/flow",
                        flow ->
                                ApiClient.at(flow, "dropping").isEmpty()
                                        && number(flow, "totals.signals.0.sent") > 0);
            }
            assertThat(number(api.get("/flow/series?fleet=hosts"), "points.0.totals.memoryBytes"))
                    .isPositive();
        } finally {
            supervisors.forEach(Supervisor::close);
            backend.stop(0);
            client.close();
        }
    }

    /** Sends traffic through the collectors while it waits. */
    private void await(ApiClient api, String path, Predicate<Value> condition) {
        Await.patiently(
                () ->
                        path
                                + " is "
                                + api.get(path)
                                + supervisors.stream().map(Supervisor::collectorLog).toList(),
                LIMIT,
                () -> {
                    for (Supervisor supervisor : supervisors) {
                        HttpRequest request =
                                HttpRequest.newBuilder(
                                                URI.create(
                                                        "http://127.0.0.1:%d/v1/logs"
                                                                .formatted(
                                                                        supervisor.otlpHttpPort())))
                                        .header("Content-Type", "application/json")
                                        .POST(HttpRequest.BodyPublishers.ofString(LOG_RECORD))
                                        .build();
                        var _ =
                                Await.attempt(() ->
                                                client.send(
                                                        request,
                                                        HttpResponse.BodyHandlers.discarding()))
                                        .get();
                    }
                    return condition.test(api.get(path));
                });
    }

    private static double number(Value root, String path) {
        return ApiClient.at(root, path).map(Json::write).map(Double::parseDouble).orElse(-1.0);
    }

    private HttpServer startBackend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                        exchange.sendResponseHeaders(backendStatus, -1);
                    }
                });
        backend.start();
        return backend;
    }

    private Supervisor start(DevServer server, Supervisor.Versions versions) throws IOException {
        Path peers = Supervisor.folder().orElseThrow();
        String name = "host-" + supervisors.size();
        Path work = Files.createDirectories(folder.resolve(name));
        Supervisor.Setup setup =
                Supervisor.Setup.of(peers, server.url(), server.enrollmentToken(), work)
                        .withVersions(versions)
                        .withHostName(name);
        return Supervisor.start(setup, setup.yamlWithoutBootstrapMetrics());
    }
}
