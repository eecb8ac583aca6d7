package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.HashMap;
import java.util.HashSet;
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

    /** Makes no query if every agent has its rendered configuration. */
    public Set<AgentId> among(List<Agent> agents) {
        Map<String, Map<AgentId, ConfigHash>> byFleet = new HashMap<>();
        for (Agent agent : agents) {
            Assignment now = agent.assignment();
            if (now.sync().equals("drift")
                    && now.fleet().isPresent()
                    && now.assigned().isPresent()) {
                byFleet.computeIfAbsent(now.fleet().get(), _ -> new HashMap<>())
                        .put(agent.id(), now.assigned().get());
            }
        }
        Set<AgentId> stopped = new HashSet<>();
        byFleet.forEach((fleet, rendered) -> stopped.addAll(inFleet(fleet, rendered)));
        return stopped;
    }

    private Set<AgentId> inFleet(String fleet, Map<AgentId, ConfigHash> rendered) {
        Set<AgentId> stopped = new HashSet<>();
        Map<AgentId, ConfigHash> withoutTarget = new HashMap<>(rendered);
        rollouts.latestTargets(fleet, RolloutKind.CONFIG, rendered.keySet())
                .forEach((agent, latest) -> {
                    if (latest.status() != RolloutStatus.SUPERSEDED
                            && TargetRefMatcher.is(
                                    Optional.ofNullable(rendered.get(agent)),
                                    latest.target().refs().to())) {
                        withoutTarget.remove(agent);
                        if (STOPPED.contains(latest.status())) {
                            stopped.add(agent);
                        }
                    }
                });
        snapshot.current()
                .ifPresent(active -> stopped.addAll(changes.among(active, fleet, withoutTarget)));
        return stopped;
    }
}
