package dev.myriarch.fleet.dataflow.api;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ContentCounters;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.platform.gen.AgentFlowDto;
import dev.myriarch.platform.gen.LogContentShareDto;
import dev.myriarch.platform.gen.LogContentsDto;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class ContentBodiesTest {
    private static final LogContentShareDto MASKED =
            new LogContentShareDto("masked", "masked", 0.25, 25);

    private static FlowFigures uncounted(double records) {
        return new FlowFigures(Map.of(EXPORTER, passing(0, records)), 0, 0);
    }

    /** One record in ten is sampled, and a quarter of those is masked. */
    private static FlowFigures counted(double records) {
        Map<ComponentSignal, ComponentFigures> all = new HashMap<>(uncounted(records).components());
        double sampled = records / 10;
        all.put(ContentCounters.SAMPLER, passing(records, sampled));
        for (ContentCheck check : ContentCheck.values()) {
            all.put(
                    ContentCounters.key(check),
                    passing(sampled, check == ContentCheck.MASKED ? 0.75 * sampled : sampled));
        }
        return new FlowFigures(all, 0, 0);
    }

    private static ComponentFigures passing(double incoming, double outgoing) {
        return new ComponentFigures(incoming, 0, outgoing, 0, 0, 0);
    }

    /** After 100 records a second for an hour. */
    private static AgentFlowDto agent(IntFunction<FlowFigures> counts, long now) {
        FlowHistory history = FlowHistory.EMPTY;
        for (int second = 30; second <= 3600; second += 30) {
            var report =
                    new MetricsReport(
                            0, second * 1_000_000_000L, false, counts.apply(100 * second));
            history = history.add(report, at(second));
        }
        return FlowBodies.agent(
                new AgentFlow(history.samples(), Map.of(), Optional.empty()), at(now));
    }

    @Test
    void countersChangeNoComponentTotalOrLengthOfTheHistory() {
        AgentFlowDto with = agent(ContentBodiesTest::counted, 3600);
        AgentFlowDto without = agent(ContentBodiesTest::uncounted, 3600);

        assertThat(with.components()).isEqualTo(without.components());
        assertThat(with.totals()).isEqualTo(without.totals());
        assertThat(with.history()).isEqualTo(without.history());
        assertThat(without.contents()).isEmpty();
    }

    @Test
    void estimatesAnAgentsSharesFromTheLastFifteenMinutes() {
        LogContentsDto contents = agent(ContentBodiesTest::counted, 3600).contents().orElseThrow();

        assertThat(contents.sampledRecords()).isEqualTo(9000);
        assertThat(contents.shares()).hasSize(8).startsWith(MASKED);
        assertThat(agent(ContentBodiesTest::counted, 4500).contents()).isEmpty();
    }

    @Test
    void leavesOutTheMinutesBeforeAFleetHadCounters() {
        LogContentsDto contents =
                ContentBodies.ofFleet(
                                List.of(
                                        new SeriesPoint("f", at(0), 1, uncounted(100)),
                                        new SeriesPoint("f", at(60), 1, counted(100))),
                                at(90))
                        .orElseThrow();

        assertThat(contents.sampledRecords()).isEqualTo(300);
        assertThat(contents.shares()).startsWith(MASKED);
    }
}
