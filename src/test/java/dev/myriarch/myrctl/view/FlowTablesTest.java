package dev.myriarch.myrctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.gen.view.AgentFlowView;
import dev.myriarch.platform.gen.view.FleetFlowView;
import dev.myriarch.platform.gen.view.FlowAgentView;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlowTablesTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "0.001, <0.1",
        "0.25, 0.3",
        "9.96, 10",
        "9999, 9999",
        "9999.6, 10.0k",
        "999960, 1.0M"
    })
    void roundsRatesButNeverToZero(double perSecond, String text) {
        assertThat(FlowTables.rate(perSecond)).isEqualTo(text);
    }

    @Test
    void listsAgentsThatDropDataFirstAndThenTheBusiest() {
        List<Value> agents =
                Json.read(
                                """
                                [{"hostName": "quiet", "totals": {"signals": [{"received": 50}]}},
                                 {"hostName": "busy", "totals": {"signals": [{"received": 30.5}, {"received": 30}]}},
                                 {"hostName": "lossy", "totals": {"signals": [{"received": 1}]}, "dropping": {"message": "\\u001b[2J"}}]
                                """)
                        .elementsOrEmpty();

        assertThat(
                        FlowTables.agents(
                                agents.stream()
                                        .map(FlowAgentView::new)
                                        .sorted(FlowTables.BY_CONCERN)
                                        .toList()))
                .containsSubsequence("lossy", "?[2J", "busy", "61", "quiet", "50");
    }

    @Test
    void showsTheContentsOfLogsAsEstimatesOnlyWhereTheyAreCounted() {
        Value flow =
                Json.read(
                        """
                        {"contents": {"sampledRecords": 900, "shares": [{"text": "masked", "share": 0.031, "perSecond": 12}]}}
                        """);

        assertThat(FlowTables.fleet(new FleetFlowView(flow)))
                .containsSubsequence("estimated from about 900 sampled", "masked", "3.1%", "12");
        assertThat(FlowTables.fleet(new FleetFlowView(Value.emptyMapping())))
                .doesNotContain("contents");
    }

    @Test
    void showsALargeQueueAsAShareAndSafeDataAsQueued() {
        Value flow =
                Json.read(
                        """
                        {"dropping": {"queued": true, "message": "otlp: logs are queued"},
                         "outages": [{"message": "2 agents cannot deliver"}],
                         "components": [{"kind": "exporter", "id": "otlp", "signals": [{"queueSize": 143250, "queueCapacity": 3221230000}]}]}
                        """);
        assertThat(FlowTables.agent(new AgentFlowView(flow)))
                .contains("Queued:", "QUEUE-USED", "<0.1%")
                .doesNotContain("Dropping");
        assertThat(FlowTables.outages(new FleetFlowView(flow).outages()))
                .containsSubsequence("Outage:", "2 agents cannot deliver");
        assertThat(FlowTables.outages(List.of())).isEmpty();
    }
}
