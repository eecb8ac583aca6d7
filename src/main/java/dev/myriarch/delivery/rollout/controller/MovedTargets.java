package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Sets {@link RolloutFlag#MOVED_AGENTS} on the rollout that a plan creates. */
record MovedTargets(MovedAgents moved, Snapshot active, FleetView view) {
    Decision flag(Decision plan) {
        List<Change> changes =
                plan.changes().stream()
                        .map(each ->
                                each instanceof Change.Create(var rollout, var targets)
                                                && rollout.purpose() == RolloutPurpose.CHANGE
                                                && hasMoved(targets)
                                        ? new Change.Create(flagged(rollout), targets)
                                        : each)
                        .toList();
        return new Decision(changes, plan.effects(), plan.wakeAt(), plan.reason());
    }

    private boolean hasMoved(List<RolloutTarget> targets) {
        Map<AgentId, ConfigHash> previous =
                targets.stream()
                        .filter(each -> !each.refs().from().isEmpty())
                        .collect(
                                Collectors.toMap(
                                        RolloutTarget::agent,
                                        each -> new ConfigHash(each.refs().from())));
        boolean isUnderWay =
                view.live()
                        .filter(live -> RolloutFlag.MOVED_AGENTS.isOn(live.rollout()))
                        .isPresent();
        return moved.isAnyAmong(active, view.fleet(), previous, isUnderWay);
    }

    private static Rollout flagged(Rollout rollout) {
        return new Rollout(
                rollout.id(),
                rollout.change(),
                rollout.request(),
                rollout.policy(),
                RolloutFlag.MOVED_AGENTS.annotate(rollout.annotations()),
                rollout.state(),
                rollout.waves());
    }
}
