package dev.myriarch.delivery.rollout.backlog;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/** Finds the backlogs of many agents, and compares each pair of configurations only once. */
public final class Backlogs {
    /** Histories of one query; each takes some kilobytes. */
    public static final int PAGE = 200;

    private Backlogs() {}

    /**
     * @param returned present if the agent's reports may not show its backlog yet
     */
    public record Planned(Restart restart, Optional<Backlog.Return> returned) {}

    /**
     * @param rendered the text of a configuration that the server rendered
     * @return only the agents that have one
     */
    public static Map<AgentId, Backlog> of(
            Map<AgentId, Planned> restarts,
            Function<List<AgentId>, Map<AgentId, AgentFlow>> flows,
            Function<ConfigHash, Optional<byte[]>> rendered) {
        Map<Restart, QueueChange> changes = new HashMap<>();
        Map<AgentId, Backlog> backlogs = new HashMap<>();
        for (List<Map.Entry<AgentId, Planned>> page :
                restarts.entrySet().stream().gather(Gatherers.windowFixed(PAGE)).toList()) {
            Map<AgentId, AgentFlow> found =
                    flows.apply(page.stream().map(Map.Entry::getKey).toList());
            for (Map.Entry<AgentId, Planned> each : page) {
                AgentFlow flow = found.get(each.getKey());
                List<FlowSample> history = flow == null ? List.of() : flow.samples();
                Planned planned = each.getValue();
                Supplier<QueueChange> change =
                        () -> changes.computeIfAbsent(planned.restart(), it -> it.change(rendered));
                planned.returned()
                        .map(returned -> Backlog.afterReturn(history, returned, change))
                        .orElseGet(() -> Backlog.of(history, change))
                        .ifPresent(backlog -> backlogs.put(each.getKey(), backlog));
            }
        }
        return backlogs;
    }
}
