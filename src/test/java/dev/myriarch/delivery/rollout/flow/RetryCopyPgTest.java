package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.catalogue.RetryCopyFragment;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rollout of the fragment that {@code myrctl fix} adds, under the strictest policy. */
final class RetryCopyPgTest {
    private static final String POLICY =
            "waves: [{name: all, percent: 100}]\nhealthWait: 1m\ndataFlow: {onUndeclaredEffect: pause}";

    @Test
    void repairCompletesWithoutAFinding() {
        try (var fleet = new ReportingFleet(0, POLICY, ReportingFleet.ON, Rates.HEALTHY)) {
            fleet.edit =
                    config ->
                            config.replace(
                                            "receivers: {",
                                            "receivers: {tcp_log: {listen_address: 'localhost:5140', retry_on_failure: {enabled: true}}, ")
                                    .replace("[otlp]", "[otlp, tcp_log]");
            fleet.commit("good", ReportingFleet.ON);
            fleet.add(1, Map.of());
            for (int report = 0; report < 4; report++) {
                fleet.step(ReportingFleet.INTERVAL);
            }

            fleet.blueprint = "fragments:\n" + RetryCopyFragment.YAML.indent(2);
            Rollout repair = fleet.rollOut("good", Rates.HEALTHY);

            assertThat(repair.state().status()).isEqualTo(RolloutStatus.COMPLETED);
            assertThat(fleet.started()).hasSize(1);
            assertThat(DataFlowNotes.findings(repair)).isEmpty();
        }
    }
}
