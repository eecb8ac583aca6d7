package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RollbackNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.controller.RollbackScope.Host;
import dev.myriarch.delivery.rollout.controller.RollbackScope.Masking;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Gives the engine the right rollback targets, on the leader and outside transactions: no host
 * returns to a held change, and none that has succeeded loses masking without consent. The engine
 * then sends each host back to the first reference of its target. Thread-safe.
 */
public record RollbackGuard(
        ActiveSnapshot snapshot,
        RollbackTargets targets,
        RolloutViews views,
        Consumer<RenderedConfig> store) {
    /** The decision that must be written before a rollback sends any host back; empty after it. */
    Optional<Decision> start(RolloutView bare, Instant now) {
        Rollout rollout = bare.rollout();
        RollbackNotes begun = rollout.notes().progress().rollback();
        if (rollout.change().kind() != RolloutKind.CONFIG
                || rollout.state().status() != RolloutStatus.ROLLING_BACK
                || begun.isCompared()
                || bare.surroundings().readOnly()) {
            return Optional.empty();
        }
        RollbackScope scope = targets.scope(active(), rollout);
        scope.configs().values().forEach(store);
        boolean hasConsent = begun.allowsUnmasked();
        RollbackNotes compared =
                hasConsent
                        ? new RollbackNotes(
                                true, true, RollbackNotes.Hosts.NONE, RollbackNotes.Hosts.NONE)
                        : new RollbackNotes(
                                false,
                                true,
                                scope.with(Masking.NEEDS_CONSENT),
                                scope.with(Masking.LOST));
        Predicate<Host> stays = host -> !hasConsent && host.masking() == Masking.NEEDS_CONSENT;

        List<RolloutChange> changes = new ArrayList<>(updates(bare, scope, stays, now));
        List<RolloutTarget> added =
                scope.hosts().stream()
                        .filter(host -> host.isAdded() && !stays.test(host))
                        .map(Host::target)
                        .toList();
        if (!added.isEmpty()) {
            changes.add(new RolloutChange.AddTargets(added));
            changes.add(
                    event(
                            now,
                            "targets_added",
                            "the rollback includes %s that got the change by joining the fleet or from a superseded rollout"
                                    .formatted(Plural.of(added.size(), "agent"))));
        }
        scope.holdText().ifPresent(text -> changes.add(event(now, "held_change_avoided", text)));
        compared.texts(rollout).forEach(text -> changes.add(event(now, "rollback_masking", text)));
        RolloutNotes notes =
                rollout.notes()
                        .withProgress(each -> each.with(compared))
                        .withPlan(plan ->
                                plan.withRevisions(
                                        plan.previousRevision(),
                                        plan.keptRevision().filter(_ -> scope.keepsRevision())));
        changes.add(
                new RolloutChange.SetProgress(
                        RolloutStatus.ROLLING_BACK,
                        rollout.state().currentWave(),
                        Optional.of(now),
                        notes));
        return Optional.of(
                new Decision(
                        List.of(
                                new Change.OfRollout(
                                        rollout.id(), rollout.state().updatedAt(), changes)),
                        List.of(),
                        Optional.of(now),
                        "the rollback targets are compared"));
    }

    private List<RolloutChange> updates(
            RolloutView bare, RollbackScope scope, Predicate<Host> stays, Instant now) {
        Map<AgentId, Host> changing =
                scope.hosts().stream()
                        .filter(host -> !host.isAdded())
                        .filter(host ->
                                host.avoidsHold()
                                        || stays.test(host)
                                                != RollbackRules.keepsMasking(host.target()))
                        .collect(Collectors.toMap(host -> host.target().agent(), host -> host));
        return changing.keySet().stream()
                .gather(Gatherers.windowFixed(RolloutReconciler.PART))
                .flatMap(part -> views.with(bare, part).targets().stream())
                .map(TargetView::target)
                .<RolloutChange>map(stored -> {
                    Host host = Objects.requireNonNull(changing.get(stored.agent()));
                    RolloutTarget target = stored.returningTo(host.target().refs().from());
                    return new RolloutChange.UpdateTarget(
                            RollbackRules.keepingMasking(target, stays.test(host), now));
                })
                .toList();
    }

    /**
     * Decides as the engine does. If that sends a failed host back to a held change, it decides
     * again with the host's other rollback target.
     */
    Decision decide(RolloutView view, EngineEvent event, Instant now) {
        Decision decision = RolloutDecider.decide(view, event, now);
        List<RolloutTarget> failed =
                decision.rolloutChanges()
                        .flatMap(each ->
                                each instanceof RolloutChange.UpdateTarget(var target)
                                        ? Stream.of(target)
                                        : Stream.empty())
                        .filter(each -> each.observations().mark() == Observations.Mark.ROLLED_BACK)
                        .filter(_ -> view.rollout().change().kind() == RolloutKind.CONFIG)
                        .distinct()
                        .toList();
        if (failed.isEmpty()) {
            return decision;
        }
        RollbackTargets.Found<Map<AgentId, String>> found =
                targets.redirected(active(), view.rollout(), failed);
        if (found.result().isEmpty()) {
            return decision;
        }
        found.configs().forEach(store);
        List<TargetView> redirected =
                view.targets().stream()
                        .map(each ->
                                each.with(
                                        each.target()
                                                .returningTo(
                                                        found.result()
                                                                .getOrDefault(
                                                                        each.target().agent(),
                                                                        each.target()
                                                                                .refs()
                                                                                .from()))))
                        .toList();
        List<String> names =
                failed.stream()
                        .filter(each -> found.result().containsKey(each.agent()))
                        .map(RolloutTarget::hostName)
                        .toList();
        return with(
                RolloutDecider.decide(view.with(redirected), event, now),
                event(
                        now,
                        "held_change_avoided",
                        RollbackScope.holdText(RollbackNotes.Hosts.of(names))));
    }

    private static Decision with(Decision decision, RolloutChange more) {
        List<Change> changes =
                decision.changes().stream()
                        .map(each ->
                                each instanceof Change.OfRollout(var id, var readAt, var own)
                                        ? new Change.OfRollout(
                                                id,
                                                readAt,
                                                Stream.concat(own.stream(), Stream.of(more))
                                                        .toList())
                                        : each)
                        .toList();
        return new Decision(changes, decision.effects(), decision.wakeAt(), decision.reason());
    }

    /** The rollback targets of the agents that joined with the change, once they can be offered. */
    List<RolloutTarget> joined(Snapshot active, Rollout rollout) {
        RollbackTargets.Found<List<RolloutTarget>> found = targets.joined(active, rollout);
        found.configs().forEach(store);
        return found.result();
    }

    /** A rollout of configurations exists only after a sync. */
    private Snapshot active() {
        return snapshot.current().or(snapshot::reload).orElseThrow();
    }

    private static RolloutChange event(Instant now, String type, String text) {
        return new RolloutChange.AddEvent(RolloutEvent.bySystem(now, type, text));
    }
}
