package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.MissedTarget;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Lets agents catch up with a completed rollout although a later one was stopped. The planner only
 * gives an agent what Git has, and that is the stopped change. Thread-safe.
 */
record MissedChanges(RolloutRunner.Stores stores) {
    /** Offers of the fleet's last good revision, for agents that are back and have no backlog. */
    List<Change> offers(Snapshot current, String fleet, FleetView.Goal goal, Instant now) {
        Map<AgentId, MissedTarget> missed = find(current, fleet, goal);
        if (missed.isEmpty()) {
            return List.of();
        }
        List<FleetView.Candidate> candidates =
                stores.views().candidates(fleet, goal.policy(), missed.keySet());
        Map<AgentId, Backlog> backlogs = stores.canaries().ofCatchingUp(goal, candidates, missed);
        List<Change> offers = new ArrayList<>();
        for (FleetView.Candidate each : candidates) {
            AgentView agent = each.agent();
            if (BacklogRules.mayCatchUp(agent, backlogs, now)) {
                ConfigHash next =
                        new ConfigHash(Objects.requireNonNull(missed.get(agent.id())).refs().to());
                offers.add(
                        new Change.OfferConfig(agent.id(), fleet, agent.wanted().desired(), next));
            }
        }
        return offers;
    }

    private Map<AgentId, MissedTarget> find(Snapshot current, String fleet, FleetView.Goal goal) {
        FleetRevisions revisions = stores.revisions().before(current).of(fleet);
        // Outside a rollout, nothing keeps two agents from restarting together.
        if (revisions.stopped().isEmpty() || goal.policy().gates().oneAtATime()) {
            return Map.of();
        }
        List<RolloutId> rollouts =
                revisions.entries().stream()
                        .flatMap(each -> each.rollout().stream())
                        .map(RolloutId::new)
                        .toList();
        boolean needsProof = goal.policy().gates().joining() == Joining.WAVES;
        Map<AgentId, MissedTarget> missed = new HashMap<>();
        Map<AgentId, ConfigHash> configs = new HashMap<>();
        for (MissedTarget each : stores.views().missed(fleet, rollouts)) {
            if (!(needsProof && each.isUnproven())) {
                missed.put(each.agent(), each);
                configs.put(each.agent(), new ConfigHash(each.refs().to()));
            }
        }
        // A later commit or a revert may have undone the change without a target for this agent.
        Set<AgentId> good = stores.stopped().withLastGood(current, fleet, configs);
        missed.keySet().retainAll(good);
        return missed;
    }
}
