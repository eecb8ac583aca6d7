package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A tick in which nothing has changed costs one statement, and overlooks nothing. */
final class QuietRolloutPgTest {
    private final FleetInDatabase fleet = new FleetInDatabase("healthWait: 10m");
    private final WatchedDatabase watched = new WatchedDatabase(fleet.database());
    private final RolloutRunner runner = fleet.replica(watched);

    @BeforeEach
    void startRollout() {
        fleet.activate("r1", "extensions: {}\n");
        fleet.connect(1, Map.of());
        fleet.connect(2, Map.of());
        fleet.activate("r2", "extensions: {pprof: {}}\n");
        runner.configPlans().plan();
        runner.tick();
        runner.tick();
        watched.takeStatements();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private int statementsOfATick() {
        runner.tick();
        return watched.takeStatements().size();
    }

    @Test
    void whereNothingHasChangedItIsOneStatement() {
        assertThat(fleet.rollout().counts().inProgress()).isEqualTo(2);
        assertThat(statementsOfATick()).isEqualTo(1);
        fleet.clock().advance(Duration.ofSeconds(30));
        assertThat(statementsOfATick()).isEqualTo(1);
    }

    static Stream<Consumer<FleetInDatabase>> changes() {
        return Stream.of(
                fleet -> fleet.applied(1),
                fleet -> fleet.refused(2, "no"),
                QuietRolloutPgTest::remove,
                fleet -> fleet.clock().advance(Duration.ofMinutes(10)));
    }

    private static void remove(FleetInDatabase fleet) {
        fleet.database()
                .update(
                        "DELETE FROM agents WHERE id = ?",
                        parameters -> parameters.uuid(FleetInDatabase.id(1).uuid()));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void whateverChangesIsSeen(Consumer<FleetInDatabase> change) {
        Rollout before = fleet.rollout();
        fleet.clock().advance(Duration.ofSeconds(1));
        change.accept(fleet);

        assertThat(statementsOfATick()).isGreaterThan(1);

        assertThat(fleet.rollouts().find(before.id()).orElseThrow().counts())
                .isNotEqualTo(before.counts());
    }

    @Test
    void aReportThatIsCommittedAfterALaterOneIsSeen() {
        int _ =
                fleet.database()
                        .inTransaction(slow -> {
                            int hits =
                                    slow.update(
                                            "UPDATE agents SET failed_config_hash = desired_config_hash WHERE id = ?",
                                            parameters ->
                                                    parameters.uuid(FleetInDatabase.id(2).uuid()));
                            CompletableFuture.runAsync(
                                            () -> {
                                                fleet.health(1, Value.emptyMapping());
                                                runner.tick();
                                                runner.tick();
                                            })
                                    .join();
                            return hits;
                        });

        runner.tick();

        assertThat(fleet.rollout().counts().of(TargetStatus.FAILED)).isEqualTo(1);
    }

    /** It reads only the agents that the rollout does not know. */
    @Test
    void aPlanAddsWhoIsNoTargetYetAndReplacesWhatGitHasOvertaken() {
        RolloutId first = fleet.rollout().id();
        for (String lacking :
                List.of(
                        "DELETE FROM rollout_targets WHERE agent_id = ?",
                        "UPDATE agents SET desired_config_hash = repeat('a', 64) WHERE id = ?")) {
            fleet.database()
                    .update(lacking, parameters -> parameters.uuid(FleetInDatabase.id(2).uuid()));
        }
        runner.configPlans().plan();
        assertThat(fleet.rollout().id()).isEqualTo(first);
        assertThat(fleet.rollout().counts().total()).isEqualTo(2);

        fleet.activate("r3", "extensions: {zpages: {}}\n");
        runner.configPlans().plan();
        assertThat(fleet.rollout().id()).isNotEqualTo(first);
        assertThat(fleet.rollout().counts().total()).isEqualTo(2);
    }
}
