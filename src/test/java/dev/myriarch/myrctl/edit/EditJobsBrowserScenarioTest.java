package dev.myriarch.myrctl.edit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The daily jobs in Chromium, without YAML; web/e2e/edit-jobs.mjs has their steps. A collector then
 * runs the saved configuration, and must deliver the previewed records.
 */
final class EditJobsBrowserScenarioTest {
    private static final Path INPUT =
            Path.of("src/test/resources/dev/myriarch/myrctl/edit").toAbsolutePath();
    private static final String BLUEPRINT = "gitops/blueprints/linux-host.yaml";

    @TempDir private Path folder;
    @TempDir private Path imported;
    @TempDir private Path host;

    private final List<String> delivered = new CopyOnWriteArrayList<>();

    @Test
    void dailyJobsNeedNoYamlAndDeliverWhatThePreviewShowed() throws Exception {
        Browser.skipUnlessAvailable(getClass());
        String collector = RunningEditor.collector();
        HttpServer backend = startBackend();
        try {
            String url = "http://127.0.0.1:" + backend.getAddress().getPort();
            GitRepository git = repository(url);
            myrctl(imported, "import", INPUT + "/collector.yaml", "--name", "legacy");

            List<String> previewed = editInBrowser(collector, url);

            List<String> added =
                    git.git("diff", "main", "six-steps", "--", BLUEPRINT)
                            .lines()
                            .filter(line -> line.matches("\\+(?!\\+).*"))
                            .toList();
            assertThat(added)
                    .hasSizeLessThanOrEqualTo(30)
                    .filteredOn(line -> line.contains("- use: "))
                    .hasSize(6);
            assertThat(myrctl(imported, "render", "--sample", "collector"))
                    .containsSubsequence(
                            "- transform/delete-field",
                            "- transform/team",
                            "- logdedup/deduplicate-logs",
                            "- batch");
            deliver(collector, previewed.size());
            assertThat(delivered).hasSize(10).containsExactlyInAnyOrderElementsOf(previewed);
            assertThat(delivered.toString())
                    .doesNotContain("ada@", "4111111111111111", "192.0.2.", "hunter2", "/health");
        } finally {
            backend.stop(0);
        }
    }

    /** The starter, with OTLP over HTTP and without reports to a server. */
    private GitRepository repository(String backend) throws IOException {
        myrctl(folder, "init", ".");
        myrctl(folder, "init", "--kubernetes", ".");
        myrctl(
                folder,
                "add",
                "log-files",
                "--blueprint=linux-host",
                "--name=shop",
                "--param=include=" + INPUT + "/shop.txt");
        replace(BLUEPRINT, "otlp_grpc", "otlp_http");
        replace(BLUEPRINT, " grpc:", " http:");
        replace("gitops/fleets/linux-hosts.yaml", "gateway.example.com:4317", backend + "/first");
        replace(
                "gitops/fleets/linux-hosts.yaml",
                "selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 10}}",
                "");
        GitRepository git = GitRepository.in(folder, getClass());
        git.git("config", "user.name", "Test");
        git.git("config", "user.email", "test@example.org");
        git.commit("Collect the shop's log");
        return git;
    }

    private void replace(String file, String old, String replacement) throws IOException {
        String text = Files.readString(folder.resolve(file));
        assertThat(text).contains(old);
        CommandRun.write(folder, file, text.replace(old, replacement));
    }

    /** Returns the previewed records. */
    private List<String> editInBrowser(String collector, String backend) throws IOException {
        // The only test collector with logdedup.
        String oldest = Path.of(collector).resolveSibling("otelcol-0.149.0").toString();
        Map<String, String> home =
                Map.of("HOME", host.toString(), "XDG_CONFIG_HOME", host.toString());
        try (RunningEditor starter = RunningEditor.start(folder, collector, home, "linux-hosts");
                RunningEditor legacy = RunningEditor.start(imported, oldest, home)) {
            Map<String, String> settings =
                    Map.of(
                            "BASE_URL",
                            starter.url().toString(),
                            "IMPORTED_URL",
                            legacy.url().toString(),
                            "INPUT",
                            INPUT.toString(),
                            "BACKEND",
                            backend);
            return Browser.run(host, "edit-jobs.mjs", settings, Duration.ofMinutes(8)).stream()
                    .filter(line -> line.startsWith("{"))
                    .map(Json::read)
                    .map(each ->
                            describe(ResponseFields.text(each, "destination"), each.at("fields")))
                    .toList();
        }
    }

    private HttpServer startBackend() throws IOException {
        Instant start = Instant.now();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String destination = exchange.getRequestURI().getPath().split("/", 3)[1];
                        OtlpRecords.of(
                                        Json.read(exchange.getRequestBody().readAllBytes()),
                                        time -> time.isAfter(start) && !time.isAfter(Instant.now()))
                                .forEach(record -> delivered.add(describe(destination, record)));
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        server.start();
        return server;
    }

    /** Without the file's name, which the preview assumes. */
    private static String describe(String destination, Value record) {
        Map<String, String> fields = new TreeMap<>();
        OtlpRecords.leaves(record)
                .forEach((name, value) ->
                        fields.put(
                                name,
                                value instanceof Value.Text(String text)
                                        ? text
                                        : Json.write(value)));
        // The page shows an empty field like an absent one.
        fields.values().removeIf(String::isEmpty);
        fields.keySet().removeIf(name -> name.equals("signal") || name.contains("log.file."));
        return destination + " " + fields;
    }

    private void deliver(String collector, int records) throws IOException, InterruptedException {
        int port = ListenPorts.next();
        CommandRun.write(host, "saved.yaml", myrctl(folder, "render", "--sample", "linux"));
        CommandRun.write(
                host,
                "local.yaml",
"""
receivers:
  otlp: {protocols: {http: {endpoint: "127.0.0.1:%d"}}}
  file_log/shop: {start_at: beginning}
exporters:
  otlp_http: {encoding: json, compression: none}
  otlp_http/otlp-http: {encoding: json, compression: none}
service: {telemetry: {metrics: {level: none}}}
"""
                        .formatted(port));
        try (ProcessUnderTest running =
                        FailureLogs.add(
                                "collector",
                                ProcessUnderTest.start(
                                        List.of(
                                                collector,
                                                "--config=saved.yaml",
                                                "--config=local.yaml"),
                                        host,
                                        Map.of(
                                                "K8S_NODE_NAME",
                                                "test-host",
                                                "GATEWAY_TOKEN",
                                                "unused")));
                HttpClient client =
                        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            DebugBackend.await(running, "Everything is ready");
            for (String signal : List.of("metrics", "traces")) {
                HttpRequest request =
                        HttpRequest.newBuilder(
                                        URI.create(
                                                "http://127.0.0.1:%d/v1/%s"
                                                        .formatted(port, signal)))
                                .header("Content-Type", "application/json")
                                .POST(
                                        HttpRequest.BodyPublishers.ofFile(
                                                INPUT.resolve(signal + ".json")))
                                .build();
                assertThat(
                                client.send(request, HttpResponse.BodyHandlers.discarding())
                                        .statusCode())
                        .isEqualTo(200);
            }
            Await.patiently(
                    () -> records + " records in " + delivered,
                    RunningEditor.LIMIT,
                    () -> delivered.size() >= records);
            running.terminate(RunningEditor.LIMIT);
        }
    }

    private static String myrctl(Path directory, String... arguments) {
        CommandRun run = CommandRun.in(directory, arguments);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }
}
