package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The receiver of examples/webhook-executor changes the binaries of real collectors, in three waves
 * of which the last one fails, and back again.
 */
class WebhookExecutorScenarioTest {
    private static final Duration LONG = Duration.ofMinutes(6);
    private static final List<String> HOSTS = List.of("alpha", "beta", "gamma");

    @TempDir private Path folder;

    private final Map<String, Supervisor> supervisors = new HashMap<>();
    private Optional<ProcessUnderTest> receiver = Optional.empty();
    private Optional<DevServer> server = Optional.empty();

    @AfterEach
    void stop() {
        supervisors.values().forEach(Supervisor::close);
        server.ifPresent(DevServer::close);
        receiver.ifPresent(ProcessUnderTest::close);
    }

    @Test
    void collectorsAreUpdatedInWavesAndGoBackWhenOneFails() throws IOException {
        Path peers = Supervisor.folder().orElse(Path.of("none"));
        Skip.unless(
                Files.isExecutable(peers.resolve(Supervisor.NEXT_COLLECTOR)),
                WebhookExecutorScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with collectors in two versions; scripts/tools/peers"
                        + " builds them (needs a Go toolchain)");
        Skip.unless(
                Files.isExecutable(Path.of("/usr/bin/python3")),
                WebhookExecutorScenarioTest.class,
                "the example of a webhook receiver needs python3");
        startReceiver(peers);
        declare("0.164.0");
        startServer();
        for (String host : HOSTS) {
            Path own = Files.createDirectories(folder.resolve(host));
            Files.createSymbolicLink(
                    own.resolve(Supervisor.PROGRAM), peers.resolve(Supervisor.PROGRAM));
            Files.createSymbolicLink(
                    own.resolve(Supervisor.COLLECTOR), peers.resolve(Supervisor.COLLECTOR));
            startSupervisor(host);
        }
        awaitVersions("0.164.0", "0.164.0", "0.164.0");
        // A collector that starts slowly misses the supervisor's apply timeout, and counts as
        // failed
        // until it recovers. Such a host would be skipped, not failed, and no rollback would
        // follow.
        for (String host : HOSTS) {
            Await.until(host + " is healthy", LONG, () -> field(host, "state").equals("ok"));
        }

        declare("0.164.1");
        awaitVersions("0.164.1", "0.164.1", "0.164.0");
        awaitRollout("rolled_back");
        awaitVersions("0.164.0", "0.164.0", "0.164.0");

        assertThat(receiver.orElseThrow().output())
                .filteredOn(line -> line.startsWith("update "))
                .startsWith(
                        "update alpha 0.164.0 -> 0.164.1",
                        "update beta 0.164.0 -> 0.164.1",
                        "update gamma 0.164.0 -> 0.164.1")
                .contains("update alpha 0.164.1 -> 0.164.0", "update beta 0.164.1 -> 0.164.0");
    }

    /** Its command changes the binary and asks for a restart; gamma cannot be updated. */
    private void startReceiver(Path peers) throws IOException {
        Path command = folder.resolve("update.sh");
        Files.writeString(
                command,
                """
                #!/bin/sh
                [ "$1" != gamma ] || exit 1
                ln -sfn "%s/otelcol-$2" "%s/$1/otelcol-0.164.0"
                touch "%s/$1/restart"
                """
                        .formatted(peers, folder, folder));
        assertThat(command.toFile().setExecutable(true)).isTrue();
        receiver =
                Optional.of(
                        FailureLogs.add(
                                "receiver",
                                ProcessUnderTest.start(
                                        List.of(
                                                "/usr/bin/python3",
                                                Path.of("examples/webhook-executor/receiver.py")
                                                        .toAbsolutePath()
                                                        .toString(),
                                                "0",
                                                command.toString()),
                                        folder,
                                        Map.of("MYRIARCH_EXEC_HOOK", secret()))));
    }

    private static String secret() {
        return "known to the server and the receiver";
    }

    private void declare(String version) throws IOException {
        String port =
                receiver.orElseThrow().awaitLine("listening on port ", Duration.ofSeconds(30));
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(
                repository.resolve("all.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: hosts}
                spec:
                  selector: {matchAttributes: {site.type: edge}}
                  blueprint: small
                  collector: {version: %s}
                  update: {executor: webhook, executorRef: hook}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Executor
                metadata: {name: hook}
                spec:
                  type: webhook
                  webhook: {url: "http://127.0.0.1:%s/update", secretEnv: MYRIARCH_EXEC_HOOK}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: default}
                spec:
                  waves:
                    - {name: first, selector: {matchAttributes: {host.name: alpha}}}
                    - {name: second, selector: {matchAttributes: {host.name: beta}}}
                  healthWait: 2s
                  applyTimeout: 40s
                  onFailure: rollback
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: small}
                spec:
                  config:
                    receivers: {nop: {}}
                    exporters: {nop: {}}
                    service:
                      telemetry: {metrics: {level: none}}
                      pipelines: {logs: {receivers: [nop], exporters: [nop]}}
                """
                        .formatted(version, port));
    }

    private void startServer() {
        server =
                Optional.of(
                        DevServer.start(
                                folder.resolve("repository"),
                                folder.resolve("state"),
                                0,
                                Map.of(
                                        "MYRIARCH_EXEC_HOOK", secret(),
                                        "MYRIARCH_EXECUTORS_ALLOWED_WEBHOOK_HOSTS",
                                                "http://127.0.0.1",
                                        "MYRIARCH_OUTBOUND_ALLOWED_CIDRS", "127.0.0.0/8")));
    }

    private void startSupervisor(String host) {
        DevServer running = server.orElseThrow();
        supervisors.put(
                host,
                Supervisor.start(
                        Supervisor.Setup.of(
                                        folder.resolve(host),
                                        running.url(),
                                        running.enrollmentToken(),
                                        folder.resolve(host))
                                .withHostName(host)));
    }

    /** The hosts do what the command asks of them until their collectors report these versions. */
    private void awaitVersions(String... versions) {
        Await.present(
                "versions " + List.of(versions),
                LONG,
                () -> {
                    HOSTS.forEach(this::restartIfAsked);
                    return Optional.of(HOSTS.stream().map(this::version).toList())
                            .filter(List.of(versions)::equals);
                });
    }

    private void awaitRollout(String status) {
        Await.present(
                "the rollout is " + status,
                LONG,
                () -> {
                    HOSTS.forEach(this::restartIfAsked);
                    Value rollouts = server.orElseThrow().api().get("/rollouts?kind=version");
                    String actual = ApiClient.text(rollouts, "items.0.status");
                    assertThat(actual)
                            .as(() -> ApiClient.text(rollouts, "items.0.statusReason"))
                            .isNotIn("completed", "failed", "paused", "waiting_approval");
                    return Optional.of(actual).filter(status::equals);
                });
    }

    private void restartIfAsked(String host) {
        if (folder.resolve(host).resolve("restart").toFile().delete()) {
            Supervisor running = Optional.ofNullable(supervisors.remove(host)).orElseThrow();
            running.stop();
            running.close();
            startSupervisor(host);
        }
    }

    private String version(String host) {
        return field(host, "version");
    }

    private String field(String host, String name) {
        Value agents = server.orElseThrow().api().get("/agents?q=" + host);
        return ApiClient.text(agents, "items.0." + name);
    }
}
