package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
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

/** Sets {@link RolloutFlag#MOVED_AGENTS} on the rollout that a plan creates or adds agents to. */
record MovedTargets(MovedAgents moved, Snapshot active, FleetView view) {
    Decision flag(Decision plan) {
        List<Change> changes = plan.changes().stream().map(this::flag).toList();
        return new Decision(changes, plan.effects(), plan.wakeAt(), plan.reason());
    }

    private Change flag(Change change) {
        return switch (change) {
            case Change.Create(var rollout, var targets) when needsFlag(rollout, targets) ->
                    new Change.Create(
                            rollout.with(rollout.notes().with(RolloutFlag.MOVED_AGENTS)), targets);
            case Change.OfRollout(var id, var readAt, var steps)
                    when steps.stream().anyMatch(this::addsMovedAgents) ->
                    new Change.OfRollout(
                            id, readAt, steps.stream().map(MovedTargets::flaggedStep).toList());
            default -> change;
        };
    }

    private boolean addsMovedAgents(RolloutChange step) {
        return step instanceof RolloutChange.AddTargets(var targets)
                && view.live().filter(live -> needsFlag(live.rollout(), targets)).isPresent();
    }

    private boolean needsFlag(Rollout rollout, List<RolloutTarget> targets) {
        return rollout.purpose() == RolloutPurpose.CHANGE
                && !RolloutFlag.MOVED_AGENTS.isOn(rollout)
                && hasMoved(targets);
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

    /**
     * Adds the flag to the write that sets the progress, which every plan that adds targets has.
     */
    private static RolloutChange flaggedStep(RolloutChange step) {
        return step instanceof RolloutChange.SetProgress set
                ? new RolloutChange.SetProgress(
                        set.expected(),
                        set.currentWave(),
                        set.wakeAt(),
                        set.notes().with(RolloutFlag.MOVED_AGENTS))
                : step;
    }
}
