package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.StoppedRollout;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the agents that get no rollout of their rendered configuration, because one was aborted or
 * rolled back. Like the planner, it judges an agent by its target, and one that joined later by
 * what the stopped revision renders for it. Thread-safe.
 */
public record StoppedAgents(
        ActiveSnapshot snapshot, RolloutStore rollouts, StoppedChanges changes) {
    private static final Set<RolloutStatus> STOPPED =
            Set.of(RolloutStatus.ABORTED, RolloutStatus.ROLLING_BACK, RolloutStatus.ROLLED_BACK);

    /**
     * Makes no query if every agent has its rendered configuration, and one if the others wait in
     * live rollouts.
     */
    public Map<AgentId, StoppedRollout> among(List<Agent> agents) {
        List<Agent> drifted =
                agents.stream().filter(each -> each.assignment().sync().equals("drift")).toList();
        if (drifted.isEmpty()) {
            return Map.of();
        }
        Set<AgentId> waiting =
                rollouts.inLiveConfigRollout(drifted.stream().map(Agent::id).toList());
        Map<String, Map<AgentId, ConfigHash>> byFleet = new HashMap<>();
        for (Agent agent : drifted) {
            Assignment now = agent.assignment();
            if (!waiting.contains(agent.id())
                    && now.fleet().isPresent()
                    && now.assigned().isPresent()) {
                byFleet.computeIfAbsent(now.fleet().get(), _ -> new HashMap<>())
                        .put(agent.id(), now.assigned().get());
            }
        }
        Map<AgentId, StoppedRollout> stopped = new HashMap<>();
        byFleet.forEach((fleet, rendered) -> stopped.putAll(inFleet(fleet, rendered)));
        return Map.copyOf(stopped);
    }

    private Map<AgentId, StoppedRollout> inFleet(String fleet, Map<AgentId, ConfigHash> rendered) {
        Map<AgentId, StoppedRollout> stopped = new HashMap<>();
        Map<AgentId, ConfigHash> withoutTarget = new HashMap<>(rendered);
        rollouts.latestTargets(fleet, RolloutKind.CONFIG, rendered.keySet())
                .forEach((agent, latest) -> {
                    if (latest.status() != RolloutStatus.SUPERSEDED
                            && TargetRefMatcher.is(
                                    Optional.ofNullable(rendered.get(agent)),
                                    latest.target().refs().to())) {
                        withoutTarget.remove(agent);
                        if (STOPPED.contains(latest.status())) {
                            stopped.put(
                                    agent,
                                    latest.isRevert()
                                            ? StoppedRollout.REVERT
                                            : StoppedRollout.CHANGE);
                        }
                    }
                });
        snapshot.current()
                .map(active -> changes.among(active, fleet, withoutTarget))
                .orElse(Set.of())
                .forEach(agent -> stopped.put(agent, StoppedRollout.CHANGE));
        return stopped;
    }
}
