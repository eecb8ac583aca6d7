package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The analysis reads a canary's offline time from SQL. {@link SuspectCanaryTest} has the rules. */
final class SuspectCanaryPgTest {
    private static final String POLICY =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\nonFailure: rollback";

    private final ReportingFleet fleet = new ReportingFleet(2, POLICY, ON, HEALTHY);
    private int canary;

    @BeforeEach
    void pauseForAFinding() {
        fleet.rollOut("filter", Rates.sending(10));
        canary = fleet.runs(1).equals("filter") ? 1 : 2;
        fleet.runFor(Duration.ofMinutes(2));
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void aRebootHoursLaterDoesNotFailIt() {
        for (int step = 0; step < 20; step++) {
            fleet.step(Duration.ofMinutes(4));
        }
        fleet.runFor(Duration.ofMinutes(1));
        fleet.disconnect(canary);
        fleet.runFor(Duration.ofMinutes(5).plusSeconds(10));
        fleet.reconnect(canary);
        fleet.restart(canary, "filter");
        fleet.runFor(Duration.ofMinutes(3));

        assertThat(fleet.started()).containsExactly("verifying");
        assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);

        fleet.act(OperatorAction.ACCEPT_FINDING);
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
    }
}
