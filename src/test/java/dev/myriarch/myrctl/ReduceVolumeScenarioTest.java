package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/operate/reduce-volume.md on two real collectors and in Chromium, and compares the
 * estimate and the measured saving with the bytes that the backend counts. It prints each command
 * with its output.
 */
final class ReduceVolumeScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final Duration WINDOW = Duration.ofSeconds(30);

    private static final List<String> HOSTS = List.of("web-1", "web-2");
    private static final String OBJECTS =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: web}
            spec:
              selector: {matchAttributes: {site.type: edge}}
              blueprint: web
              selfTelemetry: {enabled: true, bytes: true, interval: 5s}
              temporaryChanges: {tap: true}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec: {waves: [{name: all, percent: 100}], healthWait: 40s}
            """;
    private static final String BLUEPRINT =
            """
            config:
              receivers:
                file_log/access:
                  include: ["${env:LOGS}/access.log"]
                file_log/app:
                  include: ["${env:LOGS}/app.log"]
                  operators:
                    - type: regex_parser
                      regex: '^(?P<level>[A-Z]+) '
                      severity: {parse_from: attributes.level}
              exporters:
                otlp_http/backend: {endpoint: "http://127.0.0.1:BACKEND", compression: none}
              service:
                telemetry:
                  metrics:
                    readers:
                      - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
                pipelines:
                  logs:
                    receivers: [file_log/access, file_log/app]
                    exporters: [otlp_http/backend]
            """;

    private final AtomicLong backendBytes = new AtomicLong();
    private Map<String, String> environment = Map.of();
    private int tick;

    @TempDir private Path folder;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void estimateAndMeasuredSavingAreWithinTenPercentOfTheBackendsCount() throws IOException {
        Skip.unless(
                System.getenv().containsKey("MYRIARCH_TEST_VOLUME"),
                getClass(),
                "it takes four minutes, and is run by scripts/checks/reduce-volume");
        HttpServer backend = startBackend();
        for (String copy : List.of("main", "gitops")) {
            Path root = folder.resolve(copy);
            CommandRun.write(root, "fleets/web.yaml", OBJECTS);
            CommandRun.object(
                    root,
                    "blueprints/web.yaml",
                    "Blueprint",
                    "web",
                    BLUEPRINT.replace("BACKEND", "" + backend.getAddress().getPort()));
            CommandRun.object(
                    root,
                    "samples/agents/web.yaml",
                    "SampleAgent",
                    "web",
                    "attributes: {site.type: edge}");
        }
        try (DevServer server =
                        DevServer.start(folder.resolve("main"), folder.resolve("state"), 0);
                Supervisor _ = collector(server, HOSTS.get(0));
                Supervisor _ = collector(server, HOSTS.get(1));
                ScheduledExecutorService applications =
                        Executors.newSingleThreadScheduledExecutor()) {
            environment =
                    Map.of(
                            "MYRCTL_SERVER",
                            server.url().toString(),
                            "MYRCTL_TOKEN",
                            server.apiToken());
            var _ =
                    applications.scheduleAtFixedRate(
                            this::writeLogs, 0, 100, TimeUnit.MILLISECONDS);
            followGuide(server);
        } finally {
            backend.stop(0);
        }
    }

    private void followGuide(DevServer server) throws IOException {
        awaitSteadyFleet(server);
        assertThat(run("top volume")).containsPattern("(?s)file_log/app .*file_log/access ");
        assertThat(run("top fleet web")).containsPattern("file_log/app .* GB");
        assertThat(run("tap web-1 --for 40s --max-records 5000 --summary --save web-logs --yes"))
                .containsPattern("SEVERITY .*\nDEBUG ")
                .containsPattern("FILE .*\napp.log ");
        assertThat(Files.readString(folder.resolve("gitops/samples/tests/web-logs.json")))
                .contains("password=[REDACTED]")
                .doesNotContain("zq1secret");
        Browser.run(server, "tap.mjs", Map.of(), LIMIT);
        awaitSteadyFleet(server);
        double before = backendBytesPerDay();

        run("add step drop-debug-logs --blueprint web");
        String collector = " --collector " + RealCollectorScenarioTest.collector();
        run("test --strict" + collector);
        String diff = "diff main gitops --data --exit-code=false" + collector;
        assertThat(run(diff)).containsPattern("otlp_http/backend: saves about .* GB a day");
        Value estimate =
                ResponseFields.list(
                                ResponseFields.list(json(diff + " --output"), "estimates")
                                        .getFirst(),
                                "exporters")
                        .getFirst();

        merge();
        String rollout = awaitMeasuredRollout(server);
        double counted = before - backendBytesPerDay();
        run("describe rollout " + rollout);
        double estimated = saving(estimate);
        double measured = saving(server.api().get("/rollouts/" + rollout).at("volume"));
        System.out.printf(
                "bytes saved a day: counted %.0f, estimated %.0f, measured %.0f%n",
                counted, estimated, measured);
        assertThat(counted).isGreaterThan(before / 4);
        assertThat(estimated).isCloseTo(counted, withinPercentage(10));
        assertThat(measured).isCloseTo(counted, withinPercentage(10));
    }

    private static double saving(Value volume) {
        return ResponseFields.decimal(volume, "beforeBytesPerDay")
                - ResponseFields.decimal(volume, "afterBytesPerDay");
    }

    /** Both collectors send, and no restart is pending. */
    private void awaitSteadyFleet(DevServer server) {
        Await.until(
                "two collectors without a tap",
                LIMIT,
                () ->
                        ResponseFields.list(server.api().get("/agents"), "items").stream()
                                        .filter(each ->
                                                ResponseFields.text(each, "state").equals("ok"))
                                        .filter(each ->
                                                server.api()
                                                                .get(
                                                                        "/agents/"
                                                                                + ResponseFields
                                                                                        .text(
                                                                                                each,
                                                                                                "id"))
                                                                .at("agent")
                                                                .at("temporaryChangeId")
                                                        instanceof Value.Null)
                                        .count()
                                == HOSTS.size());
        Instant since = Instant.now().plusSeconds(15);
        Await.until(
                "bytes from both",
                LIMIT,
                () -> {
                    Value flow = server.api().get("/fleets/web/flow");
                    return ResponseFields.number(flow, "totals.sentBytes.agents") == HOSTS.size()
                            && Instant.parse(ResponseFields.text(flow, "time")).isAfter(since);
                });
    }

    /** Copies the blueprint last, because it refers to the new fragment. */
    private void merge() throws IOException {
        Path from = folder.resolve("gitops");
        List<Path> files;
        try (Stream<Path> all = Files.walk(from)) {
            files =
                    all.filter(Files::isRegularFile)
                            .map(from::relativize)
                            .sorted(
                                    Comparator.comparing(
                                            file -> file.endsWith("blueprints/web.yaml")))
                            .toList();
        }
        for (Path file : files) {
            CommandRun.write(
                    folder.resolve("main"), file.toString(), Files.readString(from.resolve(file)));
        }
    }

    private static String awaitMeasuredRollout(DevServer server) {
        return Await.present(
                () -> "a completed rollout with its volume: " + server.api().get("/rollouts"),
                LIMIT,
                () ->
                        ResponseFields.list(server.api().get("/rollouts"), "items").stream()
                                .filter(each ->
                                        ResponseFields.text(each, "status").equals("completed"))
                                .map(each -> ResponseFields.text(each, "id"))
                                .filter(id ->
                                        saving(server.api().get("/rollouts/" + id).at("volume"))
                                                > 0)
                                .findFirst());
    }

    private double backendBytesPerDay() {
        long bytes = backendBytes.get();
        Instant start = Instant.now();
        Await.until(
                "the end of the window", LIMIT, () -> Instant.now().isAfter(start.plus(WINDOW)));
        double seconds = Duration.between(start, Instant.now()).toMillis() / 1e3;
        return (backendBytes.get() - bytes) / seconds * Duration.ofDays(1).toSeconds();
    }

    private String run(String line) {
        CommandRun run = CommandRun.in(folder, environment, line.split(" "));
        System.out.println("$ myrctl " + line + "\n" + run.transcript());
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return run.out();
    }

    private Value json(String line) {
        return Json.read(CommandRun.in(folder, environment, (line + "=json").split(" ")).out());
    }

    /** The access log has most of the records, and the application's log most of the bytes. */
    private void writeLogs() {
        tick++;
        String access =
                "10.0.0.%d GET /cart/%d 200 <img src=x onerror=alert(1)>\n"
                        .formatted(tick % 200, tick)
                        .repeat(2);
        String app =
                "DEBUG cart %d: %s\nINFO login user=ada password=zq1secret session %d: %s\n"
                        .formatted(
                                tick,
                                "sku=4711 count=1 price=9.90; ".repeat(12),
                                tick,
                                "role=customer; ".repeat(10));
        try {
            for (String host : HOSTS) {
                Path logs = folder.resolve(host);
                Files.writeString(
                        logs.resolve("access.log"),
                        access.repeat(3),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
                Files.writeString(
                        logs.resolve("app.log"),
                        app.repeat(2),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Supervisor collector(DevServer server, String host) throws IOException {
        Path work = Files.createDirectories(folder.resolve(host));
        Supervisor.Setup setup =
                Supervisor.Setup.of(
                                Supervisor.folder().orElseThrow(),
                                server.url(),
                                server.enrollmentToken(),
                                work)
                        .withHostName(host)
                        .withEnvironment("LOGS", work.toString())
                        .withEnvironment("MYRIARCH_FEATURE_GATES", "telemetry.newPipelineTelemetry")
                        .withEnvironment("MYRIARCH_OMIT_SCOPE_INFO", "false");
        return Supervisor.start(setup);
    }

    private HttpServer startBackend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        backendBytes.addAndGet(exchange.getRequestBody().readAllBytes().length);
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        backend.start();
        return backend;
    }
}
