package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.InitPolicy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rollouts to real supervisors and collectors: good changes, and bad ones that have to stop by
 * themselves. Each test has a fleet of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolloutScenarioTest {
    private static final String CANARY_FIRST = "healthWait: 3s, waves: [{name: canary, count: 1}]";
    private static final String ROLLBACK = ", onFailure: rollback";

    /** A repository without any file is refused. */
    private static final String POLICY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec: {}
            """;

    /** By the name of the fleet. */
    private static final Map<String, String> POLICIES =
            Map.of(
                    "good",
                    """
                    healthWait: 3s,
                    waves: [{name: canary, count: 1}, {name: half, percent: 50, requireApproval: true},
                      {name: all, percent: 100}]\
                    """,
                    "small",
                    "healthWait: 3s, waves: " + Json.write(InitPolicy.spec().at("waves")),
                    "refused",
                    CANARY_FIRST,
                    "returned",
                    CANARY_FIRST + ROLLBACK,
                    "dying",
                    "healthWait: 60s, waves: [{name: canary, count: 1}]" + ROLLBACK,
                    "absent",
                    """
                    healthWait: 3s,
                    waves: [{name: canary, count: 1}, {name: all, percent: 100, requireApproval: true}]\
                    """);

    @TempDir static Path folder;

    private final Map<String, RealFleet> fleets = new HashMap<>();
    private Optional<DevServer> server = Optional.empty();

    /** All fleets start at once: most of that time they wait. */
    @BeforeAll
    void startServerAndHosts() throws IOException {
        Optional<Path> built = Supervisor.folder();
        Skip.unless(
                built.isPresent(),
                RolloutScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds"
                        + " it (needs a Go toolchain)");
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(repository.resolve("default.yaml"), POLICY);
        DevServer started =
                DevServer.start(
                        repository,
                        folder.resolve("state"),
                        0,
                        Map.of("MYRIARCH_ROLLOUTS_PLAN_INTERVAL", "1s"));
        server = Optional.of(started);
        RealFleet.Place place = new RealFleet.Place(built.orElseThrow(), folder, started);
        for (Map.Entry<String, String> fleet : POLICIES.entrySet()) {
            fleets.put(fleet.getKey(), new RealFleet(place, fleet.getKey(), fleet.getValue()));
        }
        fleets.values().forEach(fleet -> fleet.launch(2));
    }

    @AfterAll
    void stop() {
        fleets.values().forEach(RealFleet::close);
        server.ifPresent(DevServer::close);
    }

    /** The fleet with this name, once both its hosts run what Git has. */
    private RealFleet fleet(String name) {
        RealFleet fleet = Optional.ofNullable(fleets.get(name)).orElseThrow();
        fleet.awaitInSync(2);
        fleet.awaitRunning("timeout: 1s", 2);
        return fleet;
    }

    private RolloutApiClient rollouts() {
        return new RolloutApiClient(server.orElseThrow().api());
    }

    @Test
    void aGoodChangeReachesThreeWavesAfterAnApproval() {
        RealFleet fleet = fleet("good");
        fleet.start("good-3");
        fleet.awaitRunning("timeout: 1s", 3);

        fleet.commit("timeout: 2s");

        Value waiting = rollouts().await("good", "waiting_approval");
        assertThat(fleet.awaitRunning("timeout: 2s", 1)).isEqualTo(rollouts().hosts(waiting, 0));
        assertThat(rollouts().act(waiting, "approve", "{\"wave\": 1}")).isEqualTo(200);
        Value done = rollouts().await("good", "completed");
        assertThat(rollouts().targets(done).values())
                .containsExactly("succeeded", "succeeded", "succeeded");
        fleet.awaitRunning("timeout: 2s", 3);
        assertThat(rollouts().count("good")).isEqualTo(1);
    }

    @Test
    void theWavesOfInitChangeThreeHostsOneAfterTheOther() {
        RealFleet fleet = fleet("small");
        fleet.start("small-3");
        fleet.awaitRunning("timeout: 1s", 3);

        fleet.commit("timeout: 2s");

        List<Value> targets = rollouts().targetList(rollouts().await("small", "completed"));
        fleet.awaitRunning("timeout: 2s", 3);
        assertThat(
                        targets.stream()
                                .sorted(Comparator.comparing(each -> time(each, "startedAt")))
                                .flatMap(each ->
                                        Stream.of(
                                                time(each, "startedAt"), time(each, "finishedAt"))))
                .hasSize(6)
                .isSorted();
    }

    private static Instant time(Value target, String field) {
        return Instant.parse(ApiClient.text(target, field));
    }

    @Test
    void whatACollectorRefusesStopsAtTheCanaryUntilGitHasAFix() {
        RealFleet fleet = fleet("refused");

        fleet.commit("tiemout: 2s");

        Value held = rollouts().await("refused", "paused");
        assertThat(ApiClient.text(held, "statusReason"))
                .contains("the collector rejects the configuration", "tiemout", "refused.yaml:7");
        assertThat(rollouts().targets(held).values()).containsOnly("pending");
        assertThat(rollouts().act(held, "resume", "{}")).as("without a reason").isEqualTo(412);
        assertThat(rollouts().act(held, "resume", "{\"reason\": \"our build has it\"}"))
                .isEqualTo(200);
        Value _ = rollouts().awaitTarget("refused", "failed");
        Value paused = rollouts().await("refused", "paused");
        assertThat(rollouts().targets(paused).values())
                .containsExactlyInAnyOrder("failed", "pending");
        Value canary = rollouts().targetList(paused).getFirst();
        assertThat(ApiClient.text(canary, "reason")).isEqualTo("config_failed");
        assertThat(ApiClient.text(canary, "lastError")).contains("rejected", "tiemout");
        // The supervisor validates first, so the canary's collector keeps running too.
        fleet.awaitRunning("timeout: 1s", 2);

        fleet.commit("timeout: 2s");

        rollouts().await("refused", "completed");
        fleet.awaitRunning("timeout: 2s", 2);
    }

    @Test
    void whatACollectorRefusesIsTakenBack() {
        RealFleet fleet = fleet("returned");

        fleet.commit("send_batch_size: 1000, send_batch_max_size: 10");

        assertTakenBack(fleet);
    }

    @Test
    void whatStartsAndThenDiesIsTakenBack() {
        RealFleet fleet = fleet("dying");
        fleet.commit("timeout: 2s");
        Value begun = rollouts().awaitTarget("dying", "verifying");

        fleet.crash(rollouts().hosts(begun, 0).getFirst());

        assertTakenBack(fleet);
    }

    private void assertTakenBack(RealFleet fleet) {
        Value back = rollouts().await(fleet.name(), "rolled_back");
        assertThat(rollouts().targets(back).values())
                .containsExactlyInAnyOrder("rolled_back", "cancelled");
        fleet.awaitRunning("timeout: 1s", 2);
    }

    @Test
    void aHostThatWasOffMeanwhileCatchesUp() {
        RealFleet fleet = fleet("absent");
        fleet.commit("timeout: 2s");
        Value waiting = rollouts().await("absent", "waiting_approval");
        String host = rollouts().hosts(waiting, 1).getFirst();
        fleet.kill(host);

        assertThat(rollouts().act(waiting, "approve", "{\"wave\": 1}")).isEqualTo(200);

        Value done = rollouts().await("absent", "completed");
        assertThat(rollouts().targets(done)).containsEntry(host, "skipped");
        fleet.start(host);
        fleet.awaitRunning("timeout: 2s", 2);
        assertThat(rollouts().count("absent")).isEqualTo(1);
    }
}
