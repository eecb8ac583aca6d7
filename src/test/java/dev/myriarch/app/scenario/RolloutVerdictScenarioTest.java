package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TcpProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real supervisors: a proxy does not fail a good change, and no policy completes a bad one. */
class RolloutVerdictScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    @TempDir Path folder;

    @Test
    void aReconnectKeepsTheHealthWaitAndARejectionByEveryAgentPauses() throws IOException {
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(),
                RolloutVerdictScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds"
                        + " it (needs a Go toolchain)");
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(
                repository.resolve("default.yaml"),
                "{apiVersion: myriarch.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: default}, spec: {}}");
        try (DevServer server =
                        DevServer.start(
                                repository,
                                folder.resolve("state"),
                                0,
                                Map.of("MYRIARCH_ROLLOUTS_PLAN_INTERVAL", "1s"));
                TcpProxy proxy = TcpProxy.to(server.port())) {
            RealFleet.Place place = new RealFleet.Place(peers.orElseThrow(), folder, server);
            Supervisor.Setup behindProxy =
                    Supervisor.Setup.of(
                                    peers.orElseThrow(),
                                    URI.create("http://127.0.0.1:" + proxy.port()),
                                    server.enrollmentToken(),
                                    Files.createDirectories(folder.resolve("proxied-1")))
                            .withHostName("proxied-1");
            try (RealFleet proxied = new RealFleet(place, "proxied", "healthWait: 15s");
                    RealFleet rejecting =
                            new RealFleet(place, "rejecting", "failureThreshold: {maxFailed: 5}")) {
                rejecting.launch(2);
                reconnects(server.api(), proxied, proxy, behindProxy);
                allReject(server.api(), rejecting);
            }
        }
    }

    private static void reconnects(
            ApiClient api, RealFleet fleet, TcpProxy proxy, Supervisor.Setup setup) {
        RolloutApiClient rollouts = new RolloutApiClient(api);
        Instant killed;
        try (Supervisor first = Supervisor.start(setup)) {
            fleet.awaitRunning("timeout: 1s", 1);
            fleet.commit("timeout: 2s");
            Instant began = verifiedAt(rollouts, rollouts.awaitTarget(fleet.name(), "verifying"));

            for (int restart = 0; restart < 2; restart++) {
                Instant cut = Instant.now();
                proxy.cut();
                Await.until("it has reconnected", SOON, () -> connectedAt(api).isAfter(cut));
            }

            assertThat(verifiedAt(rollouts, rollouts.await(fleet.name(), "completed")))
                    .as("the same process")
                    .isEqualTo(began);

            fleet.commit("timeout: 3s");
            rollouts.awaitTarget(fleet.name(), "verifying");
            first.kill();
            killed = Instant.now();
        }
        try (Supervisor _ = Supervisor.start(setup)) {
            assertThat(verifiedAt(rollouts, rollouts.await(fleet.name(), "completed")))
                    .as("a new process")
                    .isAfter(killed);
        }
    }

    private static void allReject(ApiClient api, RealFleet fleet) {
        RolloutApiClient rollouts = new RolloutApiClient(api);
        fleet.awaitRunning("timeout: 1s", 2);

        fleet.commit("send_batch_size: 1000, send_batch_max_size: 10");

        Value paused = rollouts.await(fleet.name(), "paused");
        assertThat(ApiClient.text(paused, "statusReason"))
                .isEqualTo(
                        "no agent in wave 1 (\"all\") succeeded; 2 agents tried the change and failed");
        assertThat(ApiClient.text(paused, "failures.mostCommonError"))
                .contains("send_batch_max_size");

        assertThat(rollouts.act(paused, "rollback", "{}")).isEqualTo(200);
        Value back = rollouts.await(fleet.name(), "rolled_back");
        assertThat(ApiClient.at(back, "failures")).isEqualTo(ApiClient.at(paused, "failures"));
        fleet.awaitRunning("timeout: 1s", 2);
    }

    private static Instant verifiedAt(RolloutApiClient rollouts, Value rollout) {
        return Instant.parse(ApiClient.text(rollouts.targetList(rollout).getFirst(), "verifiedAt"));
    }

    private static Instant connectedAt(ApiClient api) {
        String id = ApiClient.text(api.get("/agents?fleet=proxied"), "items.0.id");
        return Instant.parse(
                ApiClient.text(api.get("/agents/" + id), "agent.connection.connectedAt"));
    }
}
