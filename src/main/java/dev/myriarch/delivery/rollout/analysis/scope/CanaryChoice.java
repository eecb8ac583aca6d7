package dev.myriarch.delivery.rollout.analysis.scope;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.platform.domain.AgentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/**
 * What the planner has to know of the agents' traffic. Pure.
 *
 * @param ranks lower ones go into earlier waves: first the best host of each distinct change, last
 *     the hosts without traffic through what changes
 * @param losesTelemetry the change alters a pipeline and the telemetry of an agent that reports
 */
public record CanaryChoice(Map<AgentId, Integer> ranks, boolean losesTelemetry) {
    public static final CanaryChoice NONE = new CanaryChoice(Map.of(), false);

    /**
     * Agents that are inspected; the planner must not parse the configurations of a whole fleet.
     */
    public static final int MAX_AGENTS = 200;

    private static final int BEST = 0;
    private static final int ORDINARY = 1;
    private static final int IDLE = 2;

    /** Items a second with which a loss of a few percent shows in every report. */
    private static final double ENOUGH_ITEMS = 10;

    public CanaryChoice {
        ranks = Map.copyOf(ranks);
    }

    public int rank(AgentId agent) {
        return ranks.getOrDefault(agent, ORDINARY);
    }

    /** The same with these agents before all others, in the order that they had. */
    public CanaryChoice withFirst(List<AgentId> agents) {
        Map<AgentId, Integer> next = new HashMap<>(ranks);
        agents.forEach(agent -> next.put(agent, Integer.MIN_VALUE + rank(agent)));
        return new CanaryChoice(next, losesTelemetry);
    }

    /**
     * @param agents connected ones; of two that can show as much, the earlier is chosen
     * @param keepsConfiguration the change is a version or a restart
     */
    public static CanaryChoice of(
            SequencedMap<AgentId, Configs> agents,
            Map<AgentId, AgentFlow> flows,
            Function<String, Optional<byte[]>> rendered,
            boolean keepsConfiguration) {
        if (flows.isEmpty()) {
            return NONE;
        }
        DistinctChanges changes = new DistinctChanges(rendered, keepsConfiguration);
        changes.sort(List.copyOf(agents.values()));
        Map<AgentId, Integer> ranks = new HashMap<>();
        Map<String, Map.Entry<AgentId, Double>> best = new HashMap<>();
        boolean losesTelemetry = false;
        for (Map.Entry<AgentId, Configs> agent : agents.entrySet()) {
            DistinctChanges.Distinct change = changes.of(agent.getValue());
            AgentSeries reports = AgentSeries.ofLastProcess(flows.get(agent.getKey()));
            ChangeScope scope = change.scope();
            long parts =
                    scope.parts().stream().filter(part -> scope.canShow(part, reports)).count();
            ranks.put(agent.getKey(), parts > 0 ? ORDINARY : IDLE);
            best.merge(
                    change.key(),
                    Map.entry(agent.getKey(), parts + volume(reports) / 2),
                    (known, next) -> next.getValue() > known.getValue() ? next : known);
            losesTelemetry |=
                    !reports.isEmpty()
                            && change.touchesTelemetry()
                            && scope.kind() == ChangeScope.Kind.CONFIGURATION;
        }
        best.values().stream()
                .filter(each -> each.getValue() >= 1)
                .forEach(each -> ranks.put(each.getKey(), BEST));
        return new CanaryChoice(ranks, losesTelemetry);
    }

    /** From 0 to 1. A host with more than enough is no better, and has more to lose. */
    private static double volume(AgentSeries reports) {
        SeriesKey exported = SeriesKey.items(Set.copyOf(ChangeScope.exporters(reports)));
        return Math.min(1, reports.series(exported).mean() / ENOUGH_ITEMS);
    }
}
