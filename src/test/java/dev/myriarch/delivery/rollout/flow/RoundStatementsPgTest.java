package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a round of the analysis reads and writes when it judges no target. */
final class RoundStatementsPgTest {
    private static final WaveFlow FLOW = new WaveFlow(Optional.of("lower"), FlowSummary.EMPTY, 0);

    private final ReportingFleet fleet = new ReportingFleet(1, "healthWait: 10m\n", ON, HEALTHY);
    private final WatchedDatabase watched = new WatchedDatabase(fleet.database.database());

    @BeforeEach
    void startRollout() {
        fleet.commit("next", ON);
        fleet.step(Duration.ofSeconds(10));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void updatesTheRolloutOnce() {
        assertThat(storeRound()).filteredOn(sql -> sql.startsWith("UPDATE rollouts ")).hasSize(1);
    }

    @Test
    void storesTheScheduleAndTheWaveAndMakesATickDue() {
        Instant due = due();

        storeRound();

        assertThat(due()).isEqualTo(due.plusSeconds(1));
        assertThat(fleet.rollout().waves().getFirst().dataFlow()).contains(FLOW);
        assertThat(fleet.rollout().state().wakeAt()).contains(fleet.database.clock().instant());
    }

    @Test
    void writesAWaveOnlyIfItsResultChanges() {
        assertThat(storeRound()).anyMatch(sql -> sql.startsWith("UPDATE rollout_waves "));
        assertThat(storeRound())
                .contains("BEGIN")
                .noneMatch(sql -> sql.startsWith("UPDATE rollout_waves "));
    }

    @Test
    void storesNothingIfAnOperatorAbortsAfterTheRead() {
        Instant due = due();
        watched.setBefore(sql -> {
            if (sql.equals("BEGIN")) {
                fleet.database
                        .database()
                        .update(
                                "UPDATE rollouts SET status = 'aborted', finished_at = updated_at, updated_at = updated_at + interval '1 second'",
                                _ -> {});
            }
        });

        storeRound();

        assertThat(due()).isEqualTo(due);
        assertThat(fleet.rollout().waves().getFirst().dataFlow()).isNotEqualTo(Optional.of(FLOW));
    }

    @Test
    void readsTheRolloutOnceIfAPermitIsFree() throws InterruptedException {
        var answered = new Effect.AskCheck(fleet.rollout().id(), 0, Analysis.NAME, Instant.EPOCH);

        assertThat(FleetInDatabase.analysis(watched, fleet.database.clock()).run(answered))
                .isEmpty();
        assertThat(watched.takeStatements()).hasSize(1);
    }

    @Test
    void storesTheRoundWithoutReadingTheRolloutAgain() {
        assertThat(storeRound()).startsWith("BEGIN");
    }

    @Test
    void storesTheRoundAndKeepsAPauseThatCameAfterTheRead() {
        Instant due = due();
        watched.setBefore(_ -> {
            watched.setBefore(_ -> {});
            fleet.act(OperatorAction.PAUSE);
        });

        assertThat(storeRound()).filteredOn("BEGIN"::equals).hasSize(2);

        assertThat(due()).isEqualTo(due.plusSeconds(1));
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void ticksAwaitAndRequestTheNextRoundWithoutAWrite() {
        RolloutRunner leader = fleet.database.replica(watched);
        storeRound();
        fleet.database.takeRounds();

        leader.tick();
        assertThat(leader.nextTick()).contains(due());
        fleet.database.clock().advance(Duration.between(fleet.database.clock().instant(), due()));
        leader.tick();

        assertThat(fleet.database.takeRounds())
                .extracting(Effect.AskCheck::due)
                .containsExactly(due());
        assertThat(watched.takeStatements()).isNotEmpty().doesNotContain("BEGIN");
    }

    private Instant due() {
        return fleet.rollout().analysis().orElseThrow().schedule().nextAt();
    }

    /** Returns the statements. */
    private List<String> storeRound() {
        Instant due = due();
        Analysis next =
                fleet.rollout().analysis().orElseThrow().dueNoEarlierThan(due.plusSeconds(1));
        var round =
                new EngineEvent.Analyzed(
                        due, next, Map.of(0, FLOW), List.of(), false, Optional.of(fleet.rollout()));
        fleet.database.replica(watched).answered(fleet.rollout().id(), round);
        return watched.takeStatements();
    }
}
