package dev.myriarch.delivery.executor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.pg.CheckFactsPg;
import dev.myriarch.fleet.assignment.pg.RenderedConfigStorePg;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real collector whose next configuration has lost one of its two receivers, and a real
 * Prometheus that looks at it. What the agent says of itself is always that all is well.
 */
final class LostLogsScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String LOG =
            "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[{\"body\":{\"stringValue\":\"x\"}}]}]}]}";

    @TempDir private Path folder;
    private final int first = ListenPorts.next();
    private final int second = ListenPorts.next();
    private final int metrics = ListenPorts.next();
    private final int port = ListenPorts.next();
    private final HttpClient client = HttpClient.newHttpClient();

    /** Sends up to ten lines a second to each receiver, and no burst after a delay. */
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();

    @Test
    void halfOfTheLogsStopTheCanaryWhileEveryHealthFlagIsGreen() throws IOException {
        Path program = Skip.unlessInstalled("prometheus", getClass());
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(), getClass(), "no real collector; scripts/tools/peers builds one");
        Path collector = peers.orElseThrow().resolve(Supervisor.COLLECTOR);
        try (client;
                sender;
                ProcessUnderTest _ = prometheus(program);
                FleetInDatabase fleet = new FleetInDatabase(policy());
                CheckCalls calls = calls(fleet, fleet.replica())) {
            fleet.checks(calls::ask);
            var _ = sender.scheduleWithFixedDelay(this::send, 0, 100, TimeUnit.MILLISECONDS);
            try (ProcessUnderTest _ = collector(collector, "otlp/a, otlp/b")) {
                Await.until(
                        "both receivers are counted", LIMIT, () -> isRateBetween(fleet, 16, 25));
                fleet.activate("r1", "extensions: {}\n");
                fleet.connect(1, Map.of("ring", "canary"));
                fleet.connect(2, Map.of("ring", "later"));
                fleet.activate("r2", "extensions: {pprof: {}}\n");
                fleet.run();
            }
            Await.until(
                    "the first collector's rate is gone",
                    LIMIT,
                    () -> !isRateBetween(fleet, -1, 99));
            try (ProcessUnderTest _ = collector(collector, "otlp/a")) {
                Await.until("one receiver is counted", LIMIT, () -> isRateBetween(fleet, 5, 12));
                fleet.applied(1);
                Await.present(
                        () -> "the rollout stops: " + fleet.rollout(),
                        LIMIT,
                        () -> Optional.of(isStopped(fleet)).filter(stopped -> stopped));
                sender.shutdownNow();
            }
            Rollout rollout = fleet.rollout();
            assertThat(rollout.state().reason())
                    .startsWith("check volume in wave 1 (\"canary\") failed: 0.")
                    .contains("is not > 0.8");
            assertThat(rollout.waves().get(1).startedAt()).isEmpty();
        }
    }

    private boolean isStopped(FleetInDatabase fleet) {
        now(fleet);
        fleet.run();
        return fleet.rollout().state().status() == RolloutStatus.PAUSED;
    }

    /** Whether Prometheus has a rate of log records per second in this range. */
    private boolean isRateBetween(FleetInDatabase fleet, int min, int max) {
        now(fleet);
        String query =
                "sum(rate(otelcol_receiver_accepted_log_records[5s])) > %d < %d"
                        .formatted(min, max);
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:%d/api/v1/query".formatted(port)))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(
                                BodyPublishers.ofString(
                                        "query="
                                                + URLEncoder.encode(query, StandardCharsets.UTF_8)))
                        .build();
        return Await.attempt(() -> client.send(request, BodyHandlers.ofString()).body())
                .get()
                .filter(body -> body.contains("\"value\""))
                .isPresent();
    }

    private static void now(FleetInDatabase fleet) {
        fleet.clock().advance(Duration.between(fleet.clock().instant(), Instant.now()));
    }

    /** One line to each receiver; what nobody takes is lost. */
    private void send() {
        for (int receiver : new int[] {first, second}) {
            HttpRequest request =
                    HttpRequest.newBuilder(
                                    URI.create("http://127.0.0.1:%d/v1/logs".formatted(receiver)))
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(LOG))
                            .build();
            var _ = client.sendAsync(request, BodyHandlers.discarding());
        }
    }

    private String policy() {
        return """
        waves:
          - name: canary
            selector: {matchAttributes: {ring: canary}}
            checks:
              - name: volume
                prometheus: {url: "http://127.0.0.1:%d", query: 'sum(rate(otelcol_receiver_accepted_log_records{host=~"[[ hosts ]]"}[5s]))'}
                passWhen: ratio > 0.8
                interval: 1s
                timeout: 4s
        healthWait: 8s
        """
                .formatted(port);
    }

    private CheckCalls calls(FleetInDatabase fleet, RolloutRunner runner) {
        Outbound outbound =
                new Outbound(
                        new Outbound.Settings(
                                List.of(Cidr.parse("127.0.0.0/8")),
                                Optional.empty(),
                                Optional.empty()));
        return new CheckCalls(
                Executors.newVirtualThreadPerTaskExecutor(),
                new PrometheusCalls(
                        options -> outbound.http(options)::send,
                        new ExecutorSecrets(
                                new ExecutorSecrets.Rules(
                                        "NONE", Optional.empty(), Map.of(), Map.of(), true),
                                _ -> Optional.empty()),
                        new Launchers.Limits(
                                List.of("http://127.0.0.1:" + port), LIMIT, LIMIT, LIMIT)),
                new CheckFactsPg(fleet.database()),
                fleet.rollouts(),
                new RenderedConfigStorePg(fleet.database())::find,
                FleetInDatabase.analysis(fleet.database(), fleet.clock()),
                runner::answered,
                fleet.clock());
    }

    private ProcessUnderTest collector(Path program, String receivers) throws IOException {
        Path config =
                Files.writeString(
                        folder.resolve("collector.yaml"),
                        """
                        receivers:
                          otlp/a: {protocols: {http: {endpoint: "127.0.0.1:%d"}}}
                          otlp/b: {protocols: {http: {endpoint: "127.0.0.1:%d"}}}
                        exporters: {nop: {}}
                        service:
                          telemetry:
                            metrics:
                              readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: %d}}}}]
                          pipelines: {logs: {receivers: [%s], exporters: [nop]}}
                        """
                                .formatted(first, second, metrics, receivers));
        return FailureLogs.add(
                "collector",
                ProcessUnderTest.start(
                        List.of(program.toString(), "--config", config.toString()),
                        folder,
                        Map.of()));
    }

    private ProcessUnderTest prometheus(Path program) throws IOException {
        Path config =
                Files.writeString(
                        folder.resolve("prometheus.yml"),
                        """
                        scrape_configs:
                          - job_name: collectors
                            scrape_interval: 1s
                            static_configs:
                              - {targets: ["127.0.0.1:%d"], labels: {host: host-1}}
                        """
                                .formatted(metrics));
        return FailureLogs.add(
                "prometheus",
                ProcessUnderTest.start(
                        List.of(
                                program.toString(),
                                "--config.file=" + config,
                                "--storage.tsdb.path=" + folder.resolve("data"),
                                "--web.listen-address=127.0.0.1:" + port),
                        folder,
                        Map.of()));
    }
}
