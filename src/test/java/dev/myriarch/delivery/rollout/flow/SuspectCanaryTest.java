package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A canary whose bake time has expired waits for an operator's decision about its finding. */
final class SuspectCanaryTest {
    private static final String POLICY =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\nonFailure: rollback";

    private final AnalysisLab fleet = new AnalysisLab(2, POLICY, HEALTHY);
    private int canary;

    @BeforeEach
    void pauseForAFinding() {
        fleet.rollOut("filter", Rates.sending(10));
        canary = fleet.runs(1).equals("filter") ? 1 : 2;
        fleet.runFor(Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5})
    void aRebootHoursLaterDoesNotFailIt(int minutesOffline) {
        for (int step = 0; step < 20; step++) {
            fleet.step(Duration.ofMinutes(4));
        }
        fleet.runFor(Duration.ofMinutes(1));
        fleet.disconnect(canary);
        fleet.runFor(Duration.ofMinutes(minutesOffline).plusSeconds(10));
        fleet.reconnect(canary);
        fleet.restart(canary, "filter");
        fleet.runFor(Duration.ofMinutes(3));

        assertThat(fleet.started()).containsExactly("verifying");
        assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);

        fleet.act(OperatorAction.ACCEPT_FINDING);
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
    }

    @Test
    void theAnalysisFailsItIfItKeepsRestarting() {
        for (int restart = 0; restart < 2; restart++) {
            fleet.restart(canary, "filter");
            fleet.runFor(Duration.ofSeconds(40));
        }

        assertThat(fleet.rollout().analysis().orElseThrow().findings())
                .map(each -> each.subject().code())
                .contains(FindingCode.CRASH_LOOP);
    }

    @Test
    void itHoldsNoWaveIfItIsOfflineWhenTheFindingIsAccepted() {
        fleet.disconnect(canary);
        fleet.runFor(Duration.ofMinutes(1));

        fleet.act(OperatorAction.ACCEPT_FINDING);

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        assertThat(fleet.started()).containsExactly("succeeded unproven", "succeeded");
    }
}
