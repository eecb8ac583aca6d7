package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the agents whose bake time or wave checks a rename has interrupted. Thread-safe. */
record UnverifiedAgents(RolloutRunner.Stores stores) {
    List<Candidate> of(FleetRevisions fleet, PolicySnapshot policy, Instant now) {
        List<AgentId> agents = stores.revisions().store().unverified(fleet);
        if (agents.isEmpty()) {
            return List.of();
        }
        String earlierName = fleet.entries().getLast().declaredAs();
        Map<AgentId, LatestTarget> targets =
                stores.rollouts().latestTargets(earlierName, RolloutKind.CONFIG, agents);
        return stores.views().candidates(fleet.fleet(), policy, agents).stream()
                .map(each ->
                        new Candidate(
                                each.agent(),
                                each.hostName(),
                                each.attributes(),
                                Optional.ofNullable(targets.get(each.agent().id()))
                                        .filter(latest -> latest.target().state().attempt() > 0)
                                        .map(latest -> cancelled(latest, now))
                                        .or(each::latest)))
                .toList();
    }

    /**
     * Treats the target as cancelled, even if it succeeded before its wave's checks ran. The new
     * rollout then compares with the configuration from before the change, and can roll back to it.
     */
    private static LatestTarget cancelled(LatestTarget latest, Instant now) {
        RolloutTarget target = latest.target();
        RolloutTarget.State state =
                target.state()
                        .ended(TargetStatus.CANCELLED, TargetReason.SUPERSEDED.text(), "", now);
        return new LatestTarget(
                latest.rollout(),
                RolloutStatus.SUPERSEDED,
                target.with(state, target.observations()));
    }
}
