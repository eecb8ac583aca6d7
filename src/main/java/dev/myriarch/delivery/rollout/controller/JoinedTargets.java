package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.JoinedAgents;
import dev.myriarch.fleet.assignment.JoinedAgents.Joined;
import dev.myriarch.fleet.assignment.RenderedConfigStore;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The targets that a rollback adds for {@link JoinedAgents}, and the configurations that they
 * return to.
 */
public record JoinedTargets(List<RolloutTarget> targets, Map<ConfigHash, RenderedConfig> previous) {
    public static final JoinedTargets NONE = new JoinedTargets(List.of(), Map.of());

    /**
     * Finds no targets for a revert, whose rollback would give the reverted change to further
     * agents.
     */
    public static JoinedTargets find(JoinedAgents agents, Snapshot active, Rollout rollout) {
        if (rollout.change().kind() != RolloutKind.CONFIG
                || rollout.purpose() != RolloutPurpose.CHANGE) {
            return NONE;
        }
        String fleet = rollout.change().fleet();
        AssignmentHistory history = agents.revisions().before(active);
        Optional<FleetSource> before =
                RolloutPurpose.previousRevision(rollout)
                        .flatMap(each -> history.source(each, history.of(fleet).nameIn(each)));
        Optional<FleetSource> changed = history.source(rollout.change().to(), fleet);
        if (before.isEmpty() || changed.isEmpty()) {
            return NONE;
        }
        List<Joined> joined = agents.of(rollout.id().uuid(), before.get(), changed.get());
        return new JoinedTargets(
                joined.stream().map(each -> target(rollout, each)).toList(),
                joined.stream()
                        .map(Joined::previous)
                        .collect(
                                Collectors.toMap(
                                        RenderedConfig::hash, each -> each, (first, _) -> first)));
    }

    private static RolloutTarget target(Rollout rollout, Joined joined) {
        RolloutTarget planned =
                RolloutTarget.planned(
                        joined.agent(),
                        rollout.state().currentWave(),
                        joined.hostName(),
                        new RolloutTarget.Refs(
                                joined.previous().hash().hex(), joined.offered().hex()),
                        rollout.state().updatedAt());
        return planned.with(planned.state(), Observations.NONE.marked(Observations.Mark.UNPROVEN));
    }

    /** Returns the targets once their configurations can be offered. */
    public List<RolloutTarget> stored(RenderedConfigStore store, Instant now) {
        previous.values().forEach(each -> store.put(each, now));
        return targets;
    }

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

    static Decision addition(Rollout rollout, List<RolloutTarget> targets, Instant now) {
        String text =
                "the rollback includes %s that joined the fleet with the change"
                        .formatted(Plural.of(targets.size(), "agent"));
        List<RolloutChange> changes =
                List.of(
                        new RolloutChange.AddTargets(targets),
                        new RolloutChange.AddEvent(
                                RolloutEvent.bySystem(now, "targets_added", text)));
        return new Decision(
                List.of(new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), changes)),
                List.of(),
                Optional.of(now),
                text);
    }
}
