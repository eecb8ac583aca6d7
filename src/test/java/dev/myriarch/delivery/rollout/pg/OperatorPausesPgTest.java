package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.lib.db.Jdbc;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class OperatorPausesPgTest {
    private final FleetInDatabase fleet = new FleetInDatabase("waves: [{name: all, percent: 100}]");

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void findsAPauseByItsDetailsWhateverItsText() {
        fleet.activate("r1", "");
        fleet.connect(0, Map.of());
        fleet.applied(0);
        fleet.run();
        fleet.activate("r2", "extensions: {zpages: {}}\n");
        fleet.run();
        var pause =
                new EngineEvent.Requested(
                        OperatorAction.PAUSE,
                        new Person("user:1", Optional.empty()),
                        "looks wrong");
        Rollout paused = fleet.replica().act(fleet.rollout().id(), pause, ActionPrecondition.NONE);

        fleet.database()
                .update(
                        "UPDATE rollout_events SET text = 'reworded' WHERE type = 'paused'",
                        Jdbc.Binder.NONE);

        assertThat(OperatorPausesPg.open(fleet.database(), "f", RolloutKind.CONFIG))
                .containsExactly(
                        new OperatorPause(paused.id(), "f", paused.id(), "paused: looks wrong"));
        assertThat(paused.notes())
                .isEqualTo(
                        StatusCause.OPERATOR_PAUSE.addTo(paused.notes(), paused.state().reason()));
    }
}
