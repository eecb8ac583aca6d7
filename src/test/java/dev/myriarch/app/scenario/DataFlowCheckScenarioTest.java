package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.bench.verdicts.Traffic;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real collectors under traffic, and a policy without checks: their own reports judge each wave.
 */
class DataFlowCheckScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String KEY = "${env:API_KEY}";

    @TempDir Path folder;

    @Test
    void aWrongKeyStopsAtTheCanaryAndAGoodChangeCompletes() throws IOException {
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(),
                DataFlowCheckScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds it");
        Path repository = Files.createDirectories(folder.resolve("repository"));
        commit(KEY, "200ms");
        try (Traffic traffic = new Traffic();
                DevServer server =
                        DevServer.start(
                                repository,
                                folder.resolve("state"),
                                0,
                                Map.of("MYRIARCH_ROLLOUTS_PLAN_INTERVAL", "1s"));
                Supervisor _ = start("web-1", peers.orElseThrow(), server, traffic);
                Supervisor _ = start("web-2", peers.orElseThrow(), server, traffic)) {
            ApiClient api = server.api();
            RolloutApiClient rollouts = new RolloutApiClient(api);
            Await.until(
                    "both hosts have reported twice",
                    SOON,
                    () -> Stream.of(0, 1).allMatch(host -> hasHistory(api, host)));

            commit("expired", "200ms");

            Value stopped = rollouts.await("web", "paused");
            assertThat(rollouts.targets(stopped).values())
                    .containsExactlyInAnyOrder("failed", "pending");
            assertThat(ApiClient.text(stopped, "failures.mostCommonError"))
                    .isEqualTo("otlp_http/gateway: 401 Unauthorized, 100 % of logs dropped");
            Value flow = ApiClient.at(stopped, "waves.0.dataFlow").orElseThrow();
            assertThat(ApiClient.text(flow, "state")).isEqualTo("failed");
            assertThat(ApiClient.text(flow, "components.1.id")).isEqualTo("otlp_http/gateway");
            assertThat(ApiClient.at(flow, "components.1.before.itemsPerSecond")).isPresent();
            Value evidence = api.get("/rollouts/" + RolloutApiClient.id(stopped) + "/evidence");
            Value statement =
                    Json.read(Base64.getDecoder().decode(ApiClient.text(evidence, "payload")));
            assertThat(ApiClient.at(statement, "predicate.waves.0.dataFlow")).contains(flow);
            assertThat(ApiClient.text(statement, "predicate.analysis.result")).isEqualTo("failed");
            assertThat(myrctl(server, "rollout show web").out())
                    .startsWith("Verdict: failed, 1 open finding")
                    .containsOnlyOnce("401 Unauthorized")
                    .containsPattern("Still running the change: web-\\d \\(1 failed\\)");

            commit(KEY, "300ms");

            Value completed = rollouts.await("web", "completed");
            assertThat(ApiClient.text(completed, "waves.0.dataFlow.state")).isEqualTo("passed");
            assertThat(ApiClient.text(completed, "waves.1.dataFlow.state")).isEqualTo("passed");
            assertThat(myrctl(server, "rollout watch web").out()).startsWith("Verdict: passed");

            commit(KEY, "300ms", "debug");

            rollouts.await("web", "paused");
            acceptThePrintedFinding(server);
        }
    }

    private void acceptThePrintedFinding(DevServer server) {
        String paused = myrctl(server, "wait rollout web --for=paused").out();
        String command =
                paused.replaceFirst("(?s).*\\n  ID: +(\\S+).*", "rollout accept-finding web $1");
        CommandRun wrong = myrctl(server, "rollout accept-finding web vanished");
        assertThat(wrong.exitCode()).isEqualTo(1);
        assertThat(wrong.err()).contains("\n  vanished:exporter:otlp_http/gateway:logs  # ");

        CommandRun accepted = myrctl(server, command + " --yes");
        assertThat(accepted.out())
                .as(accepted.transcript())
                .startsWith("Accepted finding vanished:")
                .contains("\nweb: running");
        assertThat(myrctl(server, "rollout watch web --timeout=2m").out())
                .contains("Accepted by ", "web: completed");
    }

    private CommandRun myrctl(DevServer server, String arguments) {
        return CommandRun.in(
                folder,
                Map.of("MYRCTL_SERVER", server.url().toString(), "MYRCTL_TOKEN", server.apiToken()),
                arguments.split(" "));
    }

    private static boolean hasHistory(ApiClient api, int host) {
        String id = ApiClient.text(api.get("/agents?fleet=web"), "items." + host + ".id");
        return !id.isEmpty()
                && ApiClient.at(api.get("/agents/" + id + "/flow"), "history.1").isPresent();
    }

    private Supervisor start(String host, Path peers, DevServer server, Traffic traffic)
            throws IOException {
        Supervisor.Setup setup =
                Supervisor.Setup.of(
                                peers,
                                server.url(),
                                server.enrollmentToken(),
                                Files.createDirectories(folder.resolve(host)))
                        .withHostName(host)
                        .withApplyTimeout(Duration.ofSeconds(10));
        for (Map.Entry<String, String> variable : traffic.environment().entrySet()) {
            setup = setup.withEnvironment(variable.getKey(), variable.getValue());
        }
        Supervisor supervisor = Supervisor.start(setup);
        traffic.add(host, supervisor.otlpHttpPort());
        return supervisor;
    }

    private void commit(String key, String batchTimeout) throws IOException {
        commit(key, batchTimeout, "otlp_http/gateway");
    }

    private void commit(String key, String batchTimeout, String exporter) throws IOException {
        String objects =
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: web}
                spec:
                  config:
                    receivers:
                      otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
                    processors:
                      batch: {timeout: %s}
                    exporters:
                      otlp_http/gateway: {endpoint: "${env:BACKEND}", headers: {api-key: "%s"}}
                      debug: {}
                    service:
                      telemetry:
                        metrics:
                          readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
                      pipelines:
                        logs: {receivers: [otlp], processors: [batch], exporters: [%s]}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec: {waves: [{name: canary, count: 1}, {name: all, percent: 100}], healthWait: 6s}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: web}
                spec: {selector: {}, blueprint: web, selfTelemetry: {enabled: true, interval: 5s}}
                """
                        .formatted(batchTimeout, key, exporter);
        Path part = Files.writeString(folder.resolve("web.part"), objects);
        Files.move(part, folder.resolve("repository/web.yaml"), StandardCopyOption.ATOMIC_MOVE);
    }
}
