package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Loads the agents that a round compares the changed ones with. */
final class ControlGroups {
    private ControlGroups() {}

    static ControlGroup load(
            RoundInput input,
            AnalysisSource source,
            List<AnalyzedTarget> targets,
            List<AnalyzedTarget> changed) {
        List<AgentId> unchanged = source.unchanged();
        List<AnalyzedTarget> others =
                changed.stream()
                        .sorted(Comparator.comparing(AnalyzedTarget::startedAt))
                        .limit(AnalysisSource.MAX_PEERS)
                        .toList();
        List<AgentId> all =
                Stream.concat(unchanged.stream(), others.stream().map(AnalyzedTarget::agent))
                        .toList();
        Map<AgentId, AgentFlow> flows = source.flows(all);
        Map<AgentId, List<CollectorLogEntry>> logs = source.logs(all, input.logsSince());
        List<ControlGroup.Peer> control = new ArrayList<>();
        for (AgentId agent : unchanged) {
            AgentFlow flow = flows.get(agent);
            if (flow != null) {
                AgentSeries reports = new AgentSeries(flow.samples());
                control.add(
                        new ControlGroup.Peer(
                                reports, reports, false, logs.getOrDefault(agent, List.of())));
            }
        }
        List<ControlGroup.Peer> peers = new ArrayList<>();
        for (AnalyzedTarget each : others) {
            AgentFlow flow = flows.get(each.agent());
            if (flow != null) {
                peers.add(
                        new ControlGroup.Peer(
                                new AgentSeries(flow.samples()),
                                new AgentSeries(Observation.withChange(each, flow)),
                                each.status() == TargetStatus.SUCCEEDED,
                                logs.getOrDefault(each.agent(), List.of())));
            }
        }
        long waiting = targets.stream().filter(AnalyzedTarget::isWaiting).count();
        return new ControlGroup(
                ControlGroup.Sample.of(control, unchanged.size(), waiting),
                ControlGroup.Sample.of(peers, others.size(), changed.size()),
                input.intervals(1));
    }
}
