package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Passes the rollback targets of agents that joined with a change on to the next rollout. */
final class JoinedTargets {
    private JoinedTargets() {}

    /**
     * No wave has judged the change on an agent that joined with it. So a rollout that supersedes
     * that change rolls the agent back to the configuration before it.
     *
     * @param joined the targets for the superseded rollout
     */
    static Decision passedOn(Decision plan, Supplier<List<RolloutTarget>> joined) {
        List<Change> changes =
                plan.changes().stream()
                        .map(each ->
                                each instanceof Change.Create(var rollout, var targets)
                                                && rollout.purpose() == RolloutPurpose.CHANGE
                                        ? new Change.Create(
                                                rollout, passedOn(rollout, targets, joined.get()))
                                        : each)
                        .toList();
        return new Decision(changes, plan.effects(), plan.wakeAt(), plan.reason());
    }

    private static List<RolloutTarget> passedOn(
            Rollout next, List<RolloutTarget> targets, List<RolloutTarget> joined) {
        Map<AgentId, RolloutTarget.Refs> earlier =
                joined.stream()
                        .collect(Collectors.toMap(RolloutTarget::agent, RolloutTarget::refs));
        return targets.stream()
                .map(each -> {
                    RolloutTarget.Refs was = earlier.get(each.agent());
                    if (was == null || !was.to().equals(each.refs().from())) {
                        return each;
                    }
                    var refs = new RolloutTarget.Refs(was.from(), each.refs().to());
                    return RolloutTarget.planned(
                                    each.agent(),
                                    each.wave(),
                                    each.hostName(),
                                    refs,
                                    next.request().createdAt())
                            .with(
                                    each.state(),
                                    refs.from().equals(refs.to())
                                            ? each.observations()
                                            : each.observations()
                                                    .marked(Observations.Mark.UNPROVEN));
                })
                .toList();
    }
}
