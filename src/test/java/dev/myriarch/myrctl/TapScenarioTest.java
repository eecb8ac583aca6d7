package dev.myriarch.myrctl;

import static dev.myriarch.testing.ApiClient.text;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.edit.RunningEditor;
import dev.myriarch.myrctl.remote.Access;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.myrctl.server.tap.FleetTap;
import dev.myriarch.myrctl.server.tap.TapSample;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Taps of a real collector that runs what {@code init} and {@code add} write. */
final class TapScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String FLEET = "linux-hosts";

    @AutoClose private final HttpClient http = HttpClient.newHttpClient();
    @AutoClose private DevServer server;
    @AutoClose private Supervisor host;
    private final HttpServer backend = startBackend();

    @TempDir private Path folder;

    TapScenarioTest() throws IOException {}

    @AfterEach
    void stop() {
        backend.stop(0);
    }

    @BeforeEach
    void start() throws IOException {
        Skip.unless(
                System.getenv().containsKey("MYRIARCH_TEST_TAP"),
                getClass(),
                "it takes five minutes, and is run by scripts/checks/tap");
        server = DevServer.start(starter(), folder.resolve("state"), 0);
        host = Supervisor.start(setup());
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void aSampleHasEveryRecordOrSaysWhatItLacks() throws Exception {
        try (RestClient client =
                new RestClient(
                        new Access(server.url(), new Secret(server.apiToken()), Optional.empty()),
                        Optional.empty())) {
            anInterruptEndsTheTap(client);
            append("small.log", "first\n");
            awaitIdle();
            assertThat(run("agent debug web-1 --for 15s --yes").out())
                    .containsPattern("matched files.* paths=\\[\\S+small\\.log]");
            theLimitOfBytesIsReported();
            aRecordThatIsTooLargeIsReported();
            largeRecordsArriveUnchangedBeforeTheProcessors(client);
            aStrongFilterLeavesEveryRecordInTheSample();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void editorPreviewsATapAndEndsOneWhenItStops() throws IOException {
        Map<String, String> environment =
                Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", server.apiToken());
        try (RunningEditor editor =
                RunningEditor.start(
                        folder.resolve("repository"),
                        RealCollectorScenarioTest.collector(),
                        environment)) {
            String first = startTap(editor);
            Await.until(
                    "the tap is active",
                    LIMIT,
                    () -> text(server.api().get(first), "state").equals("active"));
            append("small.log", "noise\nrare\n".repeat(500));
            Await.until(
                    "the tap has its records",
                    LIMIT,
                    () -> editor.get("state").at("tap").at("running").equals(Value.of(false)));
            Value state = editor.get("state");
            assertThat(state.at("preview").at("total").at("dropped"))
                    .as("%s %s", state.at("tap"), state.at("preview"))
                    .isEqualTo(Value.of(500));
            assertThat(text(state, "preview.volume.0.text")).contains("a day");

            String second = startTap(editor);
            editor.process().terminate(LIMIT);
            assertThat(text(server.api().get(second), "message")).endsWith("stopped it");
        }
    }

    /** Returns the path of the temporary change. */
    private String startTap(RunningEditor editor) {
        awaitIdle();
        editor.post(
                "records",
                "kind",
                "tap",
                "agent",
                text(editor.post("tap/plan"), "agent"),
                "seconds",
                "600");
        return Await.present("the tap has started", LIMIT, this::change);
    }

    private void largeRecordsArriveUnchangedBeforeTheProcessors(RestClient client)
            throws Exception {
        awaitIdle();
        assertThatThrownBy(() -> FleetTap.plan(client, "other", "logs", Optional.empty()))
                .hasMessageContaining("no online collector in the fleet other");
        assertThatThrownBy(() -> FleetTap.plan(client, "other", "logs", Optional.of("web-1")))
                .hasMessageContaining("web-1 is not in the fleet other");
        assertThatThrownBy(() -> FleetTap.plan(client, FLEET, "logs/new", Optional.empty()))
                .hasMessageContaining("web-1 cannot be tapped: the agent has no pipeline logs/new");
        FleetTap tap = FleetTap.plan(client, FLEET, "logs", Optional.empty());
        Future<TapSample> taken =
                active(() -> tap.take(Duration.ofSeconds(35), 1000, () -> false, _ -> {}));
        append("large.log", ("x".repeat(100_000) + "\n").repeat(50) + "y".repeat(1_048_000) + "\n");
        append("small.log", "noise password=zq1secret\n");
        send("forwarded");
        assertThat(Files.readString(setup().storage().resolve("effective.yaml")))
                .contains("filter/myriarch_tap")
                .doesNotContain("batch/");

        TapSample sample = taken.get();

        assertThat(sample.missing()).isEmpty();
        assertThat(
                        sample.items().stream()
                                .map(each -> text(each, "record.body.stringValue"))
                                .map(body -> body.length() > 100 ? body.length() + " bytes" : body))
                .hasSize(53)
                .containsOnly(
                        "100000 bytes", "1048000 bytes", "noise password=zq1secret", "forwarded");
    }

    private void aRecordThatIsTooLargeIsReported() throws Exception {
        Future<CommandRun> tap = active(() -> run("tap web-1 -p logs --for 35s --summary --yes"));
        send("z".repeat(2_000_000));
        append("large.log", ("x".repeat(100_000) + "\n").repeat(50));

        assertThat(tap.get().out()).startsWith("50 records, 5");
        assertThat(tap.get().err()).contains("the sample lacks 1 record that");
    }

    private void theLimitOfBytesIsReported() throws Exception {
        Future<CommandRun> tap = active(() -> run("tap web-1 -p logs --summary --yes"));
        append("large.log", ("x".repeat(100_000) + "\n").repeat(250));

        assertThat(tap.get().err()).contains("early end: the limit of 16 MiB was reached");
    }

    /**
     * The filter passes one of 200 records a second, and the exporter also serves another pipeline.
     */
    private void aStrongFilterLeavesEveryRecordInTheSample() {
        awaitIdle();
        try (ScheduledExecutorService application = Executors.newSingleThreadScheduledExecutor()) {
            var _ =
                    application.scheduleAtFixedRate(
                            () -> {
                                append("small.log", "noise\n".repeat(199) + "rare\n");
                                append("audit.txt", "audit\n".repeat(200));
                            },
                            0,
                            1,
                            TimeUnit.SECONDS);
            Await.until(
                    "the server knows the rate",
                    LIMIT,
                    () -> ResponseFields.number(plan(), "oneIn") >= 10);

            CommandRun tap = run("tap web-1 -p logs --for 20s --max-records 100 --yes");

            assertThat(tap.err())
                    .contains("sampling every record")
                    .doesNotContain("missing", "lacks");
            assertThat(tap.out().lines().filter(line -> line.contains(" rare ")))
                    .hasSizeGreaterThan(10);
        }
    }

    private void anInterruptEndsTheTap(RestClient client) {
        Future<TapSample> taken =
                active(() ->
                        FleetTap.plan(client, FLEET, "logs", Optional.of("web-1"))
                                .take(Duration.ofMinutes(10), 1000, () -> false, _ -> {}));
        String change = change().orElseThrow();

        taken.cancel(true);

        Await.until("it has ended", LIMIT, () -> text(api().get(change), "state").equals("ended"));
        assertThat(text(api().get(change), "message")).endsWith("stopped it");
    }

    /** Returns once the collector runs the tap. */
    private <T> Future<T> active(Callable<T> tap) {
        awaitIdle();
        FutureTask<T> task = new FutureTask<>(tap);
        Thread.startVirtualThread(task);
        Await.until(
                "the tap is active",
                LIMIT,
                () ->
                        task.isDone()
                                || change().filter(path ->
                                                text(api().get(path), "state").equals("active"))
                                        .isPresent());
        if (task.state() == Future.State.FAILED) {
            throw new AssertionError("the tap did not start", task.exceptionNow());
        }
        return task;
    }

    private void awaitIdle() {
        Await.until("an agent", LIMIT, () -> !agent().endsWith("/"));
        Await.patiently(
                () -> "no obstacle: " + Json.write(plan()),
                LIMIT,
                () -> plan().at("allowed").equals(Value.of(true)));
    }

    private ApiClient api() {
        return new ApiClient(server.url(), server.apiToken(), http, LIMIT);
    }

    private String agent() {
        return "/agents/" + text(api().get("/agents"), "items.0.id");
    }

    private Optional<String> change() {
        return Optional.of(text(api().get(agent()), "agent.temporaryChangeId"))
                .filter(id -> !id.isEmpty())
                .map(id -> agent() + "/temporary-changes/" + id);
    }

    private Value plan() {
        return api().answer(
                        agent() + "/temporary-changes/plan",
                        "{\"kind\": \"tap\", \"pipeline\": \"logs\", \"position\": \"before\"}");
    }

    private CommandRun run(String line) {
        Map<String, String> environment =
                Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", server.apiToken());
        CommandRun run = CommandRun.in(folder, environment, line.split(" "));
        System.out.println("$ myrctl " + line + "\n" + run.transcript());
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run;
    }

    /** Only its ports and its protocol differ, and it has a filter and a second pipeline. */
    private Path starter() throws IOException {
        Path root = folder.resolve("repository");
        assertThat(CommandRun.in(folder, "init", "repository").exitCode()).isZero();
        CommandRun added =
                CommandRun.in(
                        root,
                        "add",
                        "log-files",
                        "--blueprint",
                        "linux-host",
                        "--param",
                        "include=" + folder + "/*.log");
        assertThat(added.exitCode()).as(added.transcript()).isZero();
        Path gitops = root.resolve("gitops");
        edit(gitops.resolve("policies/default.yaml"), Map.of("healthWait: 2m", "healthWait: 1s"));
        edit(
                gitops.resolve("fleets/linux-hosts.yaml"),
                Map.of(
                        "gateway.example.com:4317",
                        "http://127.0.0.1:" + backend.getAddress().getPort(),
                        "{oneIn: 10}}",
                        "{oneIn: 10}, interval: 5s}\n  temporaryChanges: {tap: true, tapBeforeProcessors: true, debugLog: true}"));
        edit(
                gitops.resolve("blueprints/linux-host.yaml"),
                Map.of(
                        "otlp_grpc",
                        "otlp_http",
                        " grpc:",
                        " http:",
                        "127.0.0.1:4317",
                        "127.0.0.1:${env:OTLP_HTTP_PORT}",
                        "\n    receivers:\n",
                        "\n    receivers:\n      file_log/audit: {include: [%s/audit.txt]}\n"
                                .formatted(folder),
                        "\n    processors:\n",
                        "\n    processors:\n      filter: {log_conditions: ['IsMatch(log.body, \"^noise\")']}\n",
                        "[resource/host]",
                        "[filter, resource/host]",
                        "      pipelines:\n",
                        """
                              telemetry: {metrics: {readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]}}
                              pipelines:
                                logs/audit: {receivers: [file_log/audit], exporters: [otlp_http]}
                        """));
        return gitops;
    }

    private static void edit(Path file, Map<String, String> replacements) throws IOException {
        String text = Files.readString(file);
        for (Map.Entry<String, String> each : replacements.entrySet()) {
            assertThat(text).contains(each.getKey());
            text = text.replace(each.getKey(), each.getValue());
        }
        Files.writeString(file, text);
    }

    private Supervisor.Setup setup() throws IOException {
        Path work = Files.createDirectories(folder.resolve("web-1"));
        return Supervisor.Setup.of(
                        Supervisor.folder().orElseThrow(),
                        server.url(),
                        server.enrollmentToken(),
                        work)
                .withHostName("web-1")
                .withApplyTimeout(Duration.ofSeconds(15))
                .withEnvironment("GATEWAY_TOKEN", "unused")
                .withEnvironment("MYRIARCH_FEATURE_GATES", "telemetry.newPipelineTelemetry")
                .withEnvironment("MYRIARCH_STATE_DIRECTORY", work.resolve("state").toString());
    }

    private void append(String file, String lines) {
        try {
            Files.writeString(folder.resolve(file), lines, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void send(String body) throws Exception {
        String logs =
                "{\"resourceLogs\": [{\"scopeLogs\": [{\"logRecords\": [{\"body\": {\"stringValue\": \"%s\"}}]}]}]}"
                        .formatted(body);
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://127.0.0.1:%d/v1/logs"
                                                .formatted(host.otlpHttpPort())))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(logs))
                        .build();
        assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
                .isEqualTo(200);
    }

    private static HttpServer startBackend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        backend.start();
        return backend;
    }
}
