package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A loss that a component counts itself, from the stored reports to its acceptance. */
final class CountedLossPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    private static final String FINDING = "items_lost:receiver:kafka";

    private static ReportingFleet failedAtCanary() {
        ReportingFleet fleet = new ReportingFleet(3, WAVES, ON, HEALTHY);
        fleet.edit =
                config ->
                        config.replace("receivers: {", "receivers: {kafka: {}, ")
                                .replace("[otlp]", "[otlp, kafka]");
        fleet.rollOut("lossy", Rates.undecodable(10));
        return fleet;
    }

    private static List<String> acceptable(ReportingFleet fleet) {
        return DataFlowNotes.acceptable(fleet.rollout()).stream()
                .map(each -> each.subject().id())
                .toList();
    }

    @Test
    void theCanaryFailsAgainUntilTheFindingIsAccepted() {
        try (ReportingFleet fleet = failedAtCanary()) {
            fleet.act(OperatorAction.RETRY_FAILED);
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
            assertThat(fleet.started()).containsExactly("failed data_flow");
            assertThat(acceptable(fleet)).containsExactly(FINDING);

            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);
            assertThat(acceptable(fleet)).isEmpty();
            assertThat(DataFlowNotes.hasCountedLoss(fleet.rollout())).isTrue();
            fleet.act(OperatorAction.RETRY_FAILED);

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
            assertThat(DataFlowNotes.hasCountedLoss(fleet.rollout())).isFalse();
            assertThat(DataFlowNotes.findings(fleet.rollout()))
                    .isNotEmpty()
                    .noneMatch(CheckFinding::isOpen);
        }
    }

    @Test
    void anAcceptedLossDoesNotCoverAMuchLargerOne() {
        try (ReportingFleet fleet = failedAtCanary()) {
            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            fleet.rates = change -> change.equals("lossy") ? Rates.undecodable(90) : HEALTHY;
            fleet.act(OperatorAction.RETRY_FAILED);

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
            assertThat(acceptable(fleet)).containsExactly(FINDING);
        }
    }
}
