package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.json.Json;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profiles;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real collector takes what a server with agents tells of itself, and prints it. */
final class TelemetryScenarioTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String CALLERS_TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String SECRET = "key-of-the-receiver";

    @TempDir private Path folder;

    @Test
    void aCollectorGetsMetricsTracesAndLogs() throws IOException, InterruptedException {
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(),
                getClass(),
                "no real collector; build one with scripts/tools/peers and name it in MYRIARCH_TEST_PEERS");
        int port = ListenPorts.next();
        List<String> command =
                List.of(
                        peers.orElseThrow().resolve(Supervisor.COLLECTOR).toString(),
                        "--config",
                        collector(port).toString());
        try (ProcessUnderTest collector =
                        FailureLogs.add(
                                "collector", ProcessUnderTest.start(command, folder, Map.of()));
                TestDatabase database = TestDatabase.create()) {
            Await.until("the collector listens", LIMIT, () -> listens(port));
            HttpResponse<String> answer = useServer(database, port);
            collector.terminate(LIMIT);
            collector.awaitEnd(LIMIT);
            Received received = new Received(String.join("\n", collector.errors()));
            checkTraces(received, answer.headers().firstValue("X-Request-Id").orElseThrow());
            checkLogsAndMetrics(received);
            assertThat(received.text()).doesNotContain(SECRET, "myra_", "myre_");
        }
    }

    /** Closing the server sends what is left, so nobody has to wait for it here. */
    private HttpResponse<String> useServer(TestDatabase database, int port)
            throws IOException, InterruptedException {
        Path settings =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        database: {dsn: "%s"}
                        outbound: {allowedCidrs: [127.0.0.1/32]}
                        telemetry:
                          otlp: {endpoint: "http://127.0.0.1:%d", headersFile: "%s"}
                        """
                                .formatted(
                                        MigrateCommandPgTest.dsn(database.url()),
                                        port,
                                        Files.writeString(
                                                folder.resolve("headers"), "X-Key: " + SECRET)));
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        Population fleet = Population.of(Profiles.find("quickstart"), 3);
        try (DevServer server = ServerInTest.start(settings, repository.folder(), fleet);
                HttpClient client = HttpClient.newHttpClient()) {
            ApiClient api = new ApiClient(server.url(), server.credentials().apiToken().reveal());
            String agent =
                    Await.present("an agent has its configuration", LIMIT, () -> firstInSync(api));
            assertThat(api.post("/agents/" + agent + "/actions/resync", "{}")).isEqualTo(202);
            URI metrics = server.url().resolve("/metrics");
            Await.until(
                    "a push",
                    LIMIT,
                    () ->
                            !get(client, metrics, "")
                                    .body()
                                    .contains("\nmyriarch_opamp_pushes_total 0\n"));
            return get(
                    client,
                    server.url().resolve("/api/v1/agents"),
                    server.credentials().apiToken().reveal());
        }
    }

    private static Optional<String> firstInSync(ApiClient api) {
        Matcher id =
                Pattern.compile("\"id\":\"([^\"]+)\"")
                        .matcher(Json.write(api.get("/agents?limit=1&configSync=in_sync")));
        return id.find() ? Optional.of(id.group(1)) : Optional.empty();
    }

    private static HttpResponse<String> get(HttpClient client, URI address, String token) {
        HttpRequest request =
                HttpRequest.newBuilder(address)
                        .header("Authorization", "Bearer " + token)
                        .header("traceparent", "00-" + CALLERS_TRACE + "-b7ad6b7169203331-01")
                        .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new AssertionError("no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    private static void checkTraces(Received received, String requestId) {
        assertThat(requestId).matches("[0-9a-f]{32}").isNotEqualTo(CALLERS_TRACE);
        assertThat(received.span("GET /api/v1/agents"))
                .contains(
                        "Trace ID       : " + requestId,
                        "Kind           : Server",
                        "http.response.status_code: Int(200)",
                        "Trace ID: " + CALLERS_TRACE);
        String sync = received.span("gitops.sync");
        assertThat(sync).contains("myriarch.gitops.result: Str(");
        assertThat(received.span("gitops.read")).contains("Parent ID      : ").contains("Internal");
        assertThat(received.span("rollouts.plan")).contains("Parent ID      : \n");
        assertThat(received.span("agent.push")).contains("myriarch.agent.id: Str(");
        assertThat(received.log("GET /api/v1/agents status=200"))
                .contains("Trace ID: " + requestId, "SeverityText: INFO", "component: Str(http)");
    }

    private static void checkLogsAndMetrics(Received received) {
        assertThat(received.text())
                .contains(
                        "service.name: Str(myriarch)",
                        "service.version: Str(",
                        "service.instance.id: Str(",
                        "-> Name: myriarch_http_requests_total\n");
        assertThat(received.metric("myriarch_http_request_duration_seconds"))
                .contains(
                        "Unit: s",
                        "DataType: Histogram",
                        "AggregationTemporality: Cumulative",
                        "ExplicitBounds #0: 0.005000",
                        "route: Str(/api/v1/agents)");
    }

    private Path collector(int port) throws IOException {
        return Files.writeString(
                folder.resolve("collector.yaml"),
                """
                receivers:
                  otlp: {protocols: {http: {endpoint: "127.0.0.1:%d"}}}
                exporters:
                  debug: {verbosity: detailed}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines:
                    metrics: {receivers: [otlp], exporters: [debug]}
                    traces: {receivers: [otlp], exporters: [debug]}
                    logs: {receivers: [otlp], exporters: [debug]}
                """
                        .formatted(port));
    }

    private static boolean listens(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** What the collector printed: a paragraph for each span, line of the log and metric. */
    private record Received(String text) {
        String span(String name) {
            return part("Span #", "Name           : " + name + "\n");
        }

        String log(String text) {
            return part("LogRecord #", "Body: Str(" + text);
        }

        String metric(String name) {
            return part("Metric #", "-> Name: " + name + "\n");
        }

        /** The last one with these words. */
        private String part(String separator, String words) {
            return Arrays.stream(text.split(separator))
                    .filter(part -> part.contains(words))
                    .reduce((_, last) -> last)
                    .orElseThrow(() -> new AssertionError("not received: " + words));
        }
    }
}
