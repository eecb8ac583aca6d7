package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.sending;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A fleet is renamed while a finding pauses its rollout. */
class RenamedFleetPgTest {
    @Test
    void theCanaryKeepsItsFindingAndCanBeRolledBack() {
        try (ReportingFleet fleet = new ReportingFleet(3, "{}", ON, HEALTHY)) {
            assertThat(fleet.rollOut("filter", sending(10)).state().status()).isEqualTo(PAUSED);

            fleet.name = "g";
            fleet.commit("filter", ON);
            fleet.runFor(Duration.ofMinutes(5));

            assertThat(fleet.rollout().change().fleet()).isEqualTo("g");
            assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);
            assertThat(changes(fleet)).containsExactlyInAnyOrder("filter", "good", "good");

            fleet.act(OperatorAction.ROLLBACK);
            fleet.runFor(Duration.ofMinutes(1));

            assertThat(changes(fleet)).containsOnly("good");
        }
    }

    @Test
    void rolloutsUnderAnotherNameAreNoCrashOfAnEarlierOne() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        1, "waves: [{name: all, percent: 100}]\nhealthWait: 30s", ON, HEALTHY)) {
            RolloutId first = fleet.rollOut("first", HEALTHY).id();
            fleet.name = "g";
            fleet.commit("first", ON);
            fleet.plan();
            fleet.rollOut("second", HEALTHY);
            fleet.rollOut("third", HEALTHY);
            fleet.name = "f";
            fleet.commit("third", ON);
            fleet.runFor(Duration.ofMinutes(1));

            assertThat(fleet.runs(1)).isEqualTo("third");
            assertThat(
                            fleet.database
                                    .rollouts()
                                    .find(first)
                                    .orElseThrow()
                                    .analysis()
                                    .orElseThrow()
                                    .regressions())
                    .isEmpty();
        }
    }

    private static List<String> changes(ReportingFleet fleet) {
        return IntStream.rangeClosed(1, 3).mapToObj(fleet::runs).toList();
    }
}
