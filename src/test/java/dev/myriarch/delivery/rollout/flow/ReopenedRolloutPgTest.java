package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckResult;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rollout has completed without one offline agent, which an operator retries later. */
final class ReopenedRolloutPgTest {
    private static final String POLICY =
            "waves: [{name: all, percent: 100}]\nofflineGracePeriod: 1m\nonFailure: rollback";
    private static final int SKIPPED = 4;
    private static final Duration MINUTES = Duration.ofMinutes(3);

    private final ReportingFleet fleet = new ReportingFleet(SKIPPED, POLICY, ON, HEALTHY);

    @BeforeEach
    void complete() {
        fleet.disconnect(SKIPPED);
        assertThat(fleet.rollOut("next", HEALTHY).state().status()).isEqualTo(COMPLETED);
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private Analysis analysis() {
        return fleet.rollout().analysis().orElseThrow();
    }

    /** The planner would give a connected agent a new rollout, so the retry comes first. */
    private void retry() {
        fleet.act(OperatorAction.RETRY_FAILED);
        fleet.reconnect(SKIPPED);
    }

    @Test
    void aWeekLaterTheTroubleOfAnEarlierTargetIsNotBlamedOnTheChange() {
        fleet.step(Duration.ofDays(7));
        fleet.ownRates.put(1, UNAUTHORIZED);
        fleet.runFor(MINUTES);

        retry();

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        fleet.runFor(MINUTES);
        assertThat(fleet.started()).hasSize(SKIPPED).allMatch(each -> each.startsWith("succeeded"));
        assertThat(analysis().result()).isEqualTo(CheckResult.PASSED);
        assertThat(fleet.database.notices()).doesNotContain("rollout.regression");
    }

    @Test
    void theRetriedTargetIsJudged() {
        retry();
        fleet.ownRates.put(SKIPPED, UNAUTHORIZED);

        fleet.runUntilStopped();

        assertThat(analysis().findings())
                .singleElement()
                .satisfies(each -> assertThat(each.extent().hosts()).containsExactly("host-4"));
    }

    @Test
    void theProofStaysIfTheRetriedTargetIsSkippedAgain() {
        fleet.act(OperatorAction.RETRY_FAILED);

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        assertThat(analysis().result()).isEqualTo(CheckResult.PASSED);
    }

    @Test
    void anOpenRegressionStaysUntilItsCauseGoesAway() {
        fleet.ownRates.put(1, UNAUTHORIZED);
        fleet.runFor(MINUTES);
        fleet.step(Analysis.WATCH);

        retry();
        assertThat(analysis().regressions()).hasSize(1);
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        fleet.runFor(MINUTES);
        assertThat(analysis().regressions()).hasSize(1);
        assertThat(fleet.database.notices()).containsOnlyOnce("rollout.regression");

        fleet.ownRates.clear();
        fleet.runFor(MINUTES);
        assertThat(analysis().regressions()).isEmpty();
    }

    @Test
    void aRegressionThatSpreadsNamesTheFurtherHostsWithoutAnotherNotification() {
        fleet.ownRates.put(1, UNAUTHORIZED);
        fleet.runFor(MINUTES);
        fleet.ownRates.put(2, UNAUTHORIZED);
        fleet.runFor(MINUTES);

        assertThat(analysis().regressions().getFirst().extent().hosts())
                .containsExactlyInAnyOrder("host-1", "host-2");
        assertThat(fleet.database.notices()).containsOnlyOnce("rollout.regression");
    }

    @Test
    void aClosedRegressionKeepsTheVerdictInconclusive() {
        fleet.ownRates.put(1, UNAUTHORIZED);
        fleet.runFor(MINUTES);
        fleet.step(Analysis.FOLLOW_UP);

        retry();

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        assertThat(analysis().hasClosedRegression()).isTrue();
    }

    @Test
    void anEarlierTargetIsWatchedForTheRestOfItsHour() {
        retry();
        fleet.runUntilStopped();

        fleet.ownRates.put(1, UNAUTHORIZED);
        fleet.runFor(MINUTES);

        assertThat(analysis().regressions()).hasSize(1);
    }
}
