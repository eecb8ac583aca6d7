package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the goal of a fleet's configuration rollout, and the parts that other kinds share with it.
 *
 * @param serverTimezone IANA zone of agents and policies without one
 */
record FleetGoals(RolloutRunner.Stores stores, String serverTimezone) {
    /** The pinned revision, or else the promoted or active one. */
    FleetView.Goal goal(Snapshot current, Fleet fleet) {
        return stores.revisions()
                .before(current)
                .pin(fleet.name())
                .map(pin -> goal(current, fleet, pin, false))
                .orElseGet(() -> goalOfGit(current, fleet));
    }

    FleetView.Goal goal(Snapshot current, Fleet fleet, Pin pin, boolean expedited) {
        PolicySnapshot policy =
                policy(current, fleet.updates().configPolicy(), RolloutKind.CONFIG)
                        .allowingVolumeDrop()
                        .pausingOnFailure();
        return new FleetView.Goal(
                RolloutPurpose.REVERT,
                "",
                pin.revision(),
                RolloutOrigin.UI,
                pin.request().by(),
                pin.request().reason(),
                expedited ? policy.expedited() : policy,
                fleetNotes(current, fleet)
                        .withIf(expedited, RolloutFlag.EXPEDITED)
                        .withPlan(plan ->
                                plan.withRevisions(
                                        previous(current, fleet, pin.revision()),
                                        Optional.empty())));
    }

    /** The revision that a pinned fleet runs decides whether its collectors report. */
    RolloutNotes fleetNotes(Snapshot current, Fleet fleet) {
        Fleet running =
                stores.revisions()
                        .before(current)
                        .assigned(fleet)
                        .map(FleetSource::fleet)
                        .orElse(fleet);
        return RolloutNotes.NONE.with(FleetNotes.of(fleet, running));
    }

    /** The fleet in its promoted revision, or else in the active one. */
    FleetSource source(Snapshot current, Fleet fleet) {
        return current.promoted(fleet.name())
                .flatMap(each ->
                        stores.revisions()
                                .before(current)
                                .source(each.revision(), each.declaredAs()))
                .orElseGet(() -> new FleetSource(current, fleet));
    }

    /** Whether collectors report depends on the revision that the fleet follows. */
    FleetNotes following(Snapshot current, Fleet fleet) {
        return FleetNotes.of(fleet, source(current, fleet).fleet());
    }

    private Optional<String> previous(Snapshot current, Fleet fleet, String next) {
        return stores.revisions()
                .of(current, fleet.name())
                .replacedBy(next)
                .filter(each -> !each.isEmpty());
    }

    private FleetView.Goal goalOfGit(Snapshot current, Fleet fleet) {
        String revision = current.revisionOf(fleet.name());
        RolloutAuthors authors = authors(fleet.name(), RolloutKind.CONFIG, revision);
        RolloutNotes notes =
                RolloutNotes.NONE
                        .with(authors)
                        .with(following(current, fleet))
                        .withIf(isWithdrawal(current, fleet), RolloutFlag.WITHDRAWAL)
                        .withPlan(plan ->
                                plan.withRevisions(
                                        previous(current, fleet, revision),
                                        keptRevision(current, fleet)));
        return new FleetView.Goal(
                "",
                revision,
                RolloutOrigin.GITOPS,
                RolloutRunner.GITOPS,
                authors.unpinnedBy().isPresent()
                        ? "an operator unpinned the fleet, so this rollout may include the undone change"
                        : "",
                policy(current, fleet.updates().configPolicy(), RolloutKind.CONFIG),
                notes);
    }

    private boolean isWithdrawal(Snapshot current, Fleet fleet) {
        if (current.revisionOf(fleet.name()).equals(current.revision())) {
            return false;
        }
        Set<String> started =
                stores.revisions().of(current, fleet.name()).entries().stream()
                        .filter(entry -> entry.state() != FleetRevisions.State.GOOD)
                        .map(FleetRevisions.Entry::revision)
                        .collect(Collectors.toSet());
        return !started.isEmpty() && stores.withdrawals().includeAny(fleet.name(), started);
    }

    private Optional<String> keptRevision(Snapshot current, Fleet fleet) {
        var entries = stores.revisions().of(current, fleet.name()).afterGoodRevisionFirstRan();
        return entries.reversed().stream()
                .filter(entry -> !entry.revision().equals(current.revisionOf(fleet.name())))
                .flatMap(entry ->
                        entry
                                .rollout()
                                .map(RolloutId::new)
                                .flatMap(stores.rollouts()::find)
                                .stream())
                .filter(earlier -> earlier.counts().of(TargetStatus.SUCCEEDED) > 0)
                .findFirst()
                .map(earlier -> earlier.change().to());
    }

    /** Who wrote the commits that the rollout follows from. */
    RolloutAuthors authors(String fleet, RolloutKind kind, String revision) {
        return stores.authors().of(fleet, kind, revision);
    }

    /** The policy of this name, or the built-in one. */
    PolicySnapshot policy(Snapshot current, String name, RolloutKind kind) {
        return PolicySnapshot.of(current, name, kind, serverTimezone);
    }
}
