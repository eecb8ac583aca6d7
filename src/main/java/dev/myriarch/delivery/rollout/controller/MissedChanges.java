package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.CatchUpFacts;
import dev.myriarch.delivery.rollout.decision.CatchUpFacts.Missed;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.MissedTarget;
import dev.myriarch.delivery.rollout.plan.CatchUpRules;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads what {@link CatchUpRules} decide on. Thread-safe. */
record MissedChanges(RolloutRunner.Stores stores) {
    FleetView addTo(FleetView view, Snapshot current, Instant now) {
        if (view.goal().isEmpty()) {
            return view;
        }
        FleetView.Goal goal = view.goal().get();
        Map<AgentId, MissedTarget> targets = beforeStop(current, view.fleet(), goal);
        List<Missed> beforeStop =
                stores.views().candidates(view.fleet(), goal.policy(), targets.keySet()).stream()
                        .map(each ->
                                new Missed(
                                        each,
                                        Objects.requireNonNull(targets.get(each.agent().id()))))
                        .toList();
        FleetView found = view.withCatchUp(new CatchUpFacts(beforeStop, Map.of(), Map.of()));
        List<Missed> online =
                CatchUpRules.missed(found).stream()
                        .filter(each -> each.candidate().agent().link().online())
                        .toList();
        return online.isEmpty()
                ? found
                : view.withCatchUp(
                        new CatchUpFacts(
                                beforeStop,
                                stores.canaries().backlogs(goal, online),
                                stores.views().applying(view.fleet(), goal.policy(), now)));
    }

    /**
     * The newest target of these agents is that of a stopped rollout, which hides the one that they
     * missed.
     */
    private Map<AgentId, MissedTarget> beforeStop(
            Snapshot current, String fleet, FleetView.Goal goal) {
        FleetRevisions revisions = stores.revisions().of(current, fleet);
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
        return Collections.unmodifiableMap(missed);
    }
}
