package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.HoldRecorder;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.plan.CatchUpRules;
import dev.myriarch.delivery.rollout.plan.PausedStart;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.HeldChanges.Extent;
import dev.myriarch.fleet.assignment.HeldChanges.Move;
import dev.myriarch.fleet.gitops.model.Lazy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a plan with the {@link ChangeHold}s: its new rollout, the late joiners of a live one,
 * and its catch-ups. Call it outside transactions. Thread-safe.
 *
 * @param orphaned the live rollouts of fleets that {@code evaluated} has deleted or renamed
 */
public record HoldGuard(HeldChanges changes, Snapshot evaluated, Supplier<List<Rollout>> orphaned) {
    /** For one pass over the fleets, in which it reads the live rollouts at most once. */
    public static HoldGuard of(HeldChanges changes, RolloutStore rollouts, Snapshot evaluated) {
        return new HoldGuard(
                changes,
                evaluated,
                new Lazy<>(() ->
                        rollouts.live().stream()
                                .filter(each -> evaluated.fleet(each.change().fleet()).isEmpty())
                                .toList()));
    }

    /** The plan, with a pause of the rollout that would bring a held change. */
    Decision apply(Decision plan, Optional<RolloutView> live, Instant now) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create(var rollout, var targets)) {
                return PausedStart.of(plan, rollout, pausing(rollout, targets, live), now);
            }
        }
        List<RolloutTarget> late =
                plan.rolloutChanges()
                        .filter(RolloutChange.AddTargets.class::isInstance)
                        .flatMap(each -> ((RolloutChange.AddTargets) each).targets().stream())
                        .toList();
        if (late.isEmpty()) {
            return plan;
        }
        Rollout rollout = live.orElseThrow().rollout();
        List<ChangeHold> holds = pausing(rollout, late, live);
        if (holds.isEmpty() || rollout.state().status() != RolloutStatus.PAUSED) {
            return PausedStart.of(plan, rollout, holds, now);
        }
        // The present pause does not name these holds, so the agents join after its end.
        List<Change> others =
                plan.changes().stream()
                        .filter(each -> !(each instanceof Change.OfRollout))
                        .toList();
        return new Decision(others, plan.effects(), plan.wakeAt(), plan.reason());
    }

    /**
     * The holds whose change these targets would get, except those that a resume of the rollout
     * releases already. A target counts even if it runs the change: otherwise the rollout would
     * complete, and joining hosts and later stages would get its revision.
     *
     * @param live the fleet's rollout, which a new one replaces
     */
    public List<ChangeHold> pausing(
            Rollout rollout, List<RolloutTarget> targets, Optional<RolloutView> live) {
        if (rollout.purpose() != RolloutPurpose.CHANGE) {
            return List.of();
        }
        List<ChangeHold> holds =
                rollout.change().kind() == RolloutKind.CONFIG
                        ? ofConfigurations(rollout.change().fleet(), targets, live)
                        : ofVersion(rollout, targets);
        return holds.stream().filter(hold -> !OperatorPause.isReleasedBy(rollout, hold)).toList();
    }

    private List<ChangeHold> ofConfigurations(
            String fleet, List<RolloutTarget> targets, Optional<RolloutView> live) {
        List<ChangeHold> holds = new ArrayList<>(changes.store().open());
        Stream.concat(live.map(RolloutView::rollout).stream(), orphaned.get().stream())
                .flatMap(each -> ifReplaced(each).stream())
                .forEach(holds::add);
        List<Move> moves =
                targets.stream()
                        .map(each ->
                                new Move(
                                        each.agent(),
                                        Optional.empty(),
                                        new ConfigHash(each.refs().to())))
                        .toList();
        return changes.compare(evaluated, holds, fleet, moves, Extent.ANY).stream()
                .map(HeldChanges.Held::hold)
                .toList();
    }

    private Optional<ChangeHold> ifReplaced(Rollout live) {
        return new HoldRecorder(
                        changes.store(), live, changes.revisions(evaluated, live.change().fleet()))
                .ifReplaced();
    }

    private List<ChangeHold> ofVersion(Rollout rollout, List<RolloutTarget> targets) {
        var version = new ChangeHold.Version(VersionNotes.target(rollout));
        return changes.store().open().stream()
                .filter(hold -> hold.subject().equals(version))
                .filter(hold ->
                        hold.fleet().equals(rollout.change().fleet()) || hasAny(hold, targets))
                .toList();
    }

    private boolean hasAny(ChangeHold hold, List<RolloutTarget> targets) {
        Set<AgentId> paused = changes.store().targets(hold.stop().rollout().orElseThrow()).keySet();
        return targets.stream().map(RolloutTarget::agent).anyMatch(paused::contains);
    }

    /**
     * The view with the agents whose catch-up would bring a held change. It compares only while a
     * catch-up is due, because agents can stay offline for weeks.
     */
    FleetView withHeldCatchUps(FleetView view, Instant now) {
        Set<AgentId> due =
                CatchUpRules.decide(view, now).offers().stream()
                        .map(Change.OfferConfig::agent)
                        .collect(Collectors.toSet());
        if (due.isEmpty()) {
            return view;
        }
        // A held agent leaves its slot to any other one that is online.
        List<Move> moves =
                CatchUpRules.missed(view).stream()
                        .filter(each ->
                                each.candidate().agent().link().online()
                                        || due.contains(each.target().agent()))
                        .map(each ->
                                new Move(
                                        each.target().agent(),
                                        each.candidate().agent().wanted().desired(),
                                        new ConfigHash(each.target().refs().to())))
                        .toList();
        Set<AgentId> held =
                changes.compare(evaluated, view.fleet(), moves, Extent.ALL).stream()
                        .flatMap(each -> each.agents().stream())
                        .collect(Collectors.toSet());
        return view.withCatchUp(view.catchUp().withHeld(held));
    }
}
