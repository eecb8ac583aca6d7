package dev.myriarch.delivery.rollout.controller;

import static dev.myriarch.delivery.rollout.FleetInDatabase.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.fleet.agent.StoppedRollout;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class StoppedAgentsPgTest {
    private static final String POLICY =
            "waves: [{name: all, percent: 100, requireApproval: true}]\n";

    @ParameterizedTest
    @EnumSource(names = {"ABORT", "ROLLBACK"})
    void anAgentWaitsForNoRolloutFromItsStopUntilTheNextChange(OperatorAction stop) {
        try (FleetInDatabase fleet = new FleetInDatabase(POLICY)) {
            commit(fleet, "r1", "");
            fleet.connect(1, Map.of());
            fleet.applied(1);
            fleet.run();
            commit(fleet, "r2", "extensions: {pprof: {}}\n");
            fleet.run();
            assertThat(fleet.withStoppedRollout(1)).isEmpty();

            var _ =
                    fleet.replica()
                            .act(
                                    fleet.rollout().id(),
                                    new EngineEvent.Requested(
                                            stop, new Person("user:ada", Optional.empty()), "bad"),
                                    ActionPrecondition.NONE);
            fleet.run();
            fleet.connect(2, Map.of());
            fleet.run();
            assertThat(fleet.withStoppedRollout(1, 2))
                    .isEqualTo(Map.of(id(1), StoppedRollout.CHANGE, id(2), StoppedRollout.CHANGE));
            assertThat(fleet.choice(1).message(true, false)).endsWith("the last good revision r1");

            commit(fleet, "r3", "extensions: {zpages: {}}\n");
            assertThat(fleet.withStoppedRollout(1, 2)).as("before the plan").isEmpty();
            fleet.run();
            assertThat(fleet.withStoppedRollout(1, 2)).isEmpty();
        }
    }

    private static void commit(FleetInDatabase fleet, String revision, String more) {
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate(revision, more);
    }
}
