package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GraphRuleTest {
    @Test
    void aLaterConfigurationEndsTheFindingOnlyIfItRemovesTheCause() {
        var fleet = new WrittenFleet();
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                new Configs(config("otlp_http"), config("otlp_http, debug")),
                _ -> WrittenFleet.flow(Map.of("otlp", 10), 10, 0));
        Analysis analysis = fleet.round(8, 0);
        Instant now = analysis.schedule().nextAt();
        Duration interval = Duration.ofSeconds(5);
        var settings =
                new RoundInput.Settings(
                        DataFlowRules.DEFAULT, interval, interval, RoundInput.Mode.WATCH);
        var sink =
                new Subject(
                        FindingCode.PIPELINE_CHANGED,
                        Optional.of(new ComponentRef(FlowComponentKind.EXPORTER, "debug")),
                        Optional.of(FlowSignal.LOGS),
                        "local_sink");
        var recheck =
                new Recheck(
                        new RoundInput(
                                settings,
                                analysis,
                                0,
                                Instant.EPOCH,
                                now,
                                ServerAvailability.uninterrupted(Duration.ZERO)),
                        fleet,
                        fleet,
                        CheckFinding.of(
                                sink,
                                CheckFinding.Severity.PAUSE,
                                "",
                                new CheckFinding.Extent(0, now, 1, List.of())));
        AgentId agent = WrittenFleet.id(1);

        assertThat(recheck.of(agent, agent, config("otlp_http, kafka, debug"), now))
                .isEqualTo(Recheck.Result.DEVIATES);
        assertThat(recheck.of(agent, agent, config("otlp_http, debug/renamed"), now))
                .isEqualTo(Recheck.Result.DEVIATES);
        assertThat(recheck.of(agent, agent, config("otlp_http, kafka"), now))
                .isEqualTo(Recheck.Result.RECOVERED);
    }

    private static String config(String exporters) {
        return "service: {pipelines: {logs: {receivers: [otlp], exporters: [%s]}}}"
                .formatted(exporters);
    }
}
