package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.EphemeralNote;
import dev.myriarch.delivery.rollout.KeptChangeNote;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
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
                RolloutPurpose.annotate(
                        fleetNotes(current, fleet),
                        previous(current, fleet, pin.revision()),
                        expedited));
    }

    /** The revision that a pinned fleet runs decides whether its collectors report. */
    Value.Mapping fleetNotes(Snapshot current, Fleet fleet) {
        return DataFlowNotes.annotate(
                EphemeralNote.annotate(Value.emptyMapping(), fleet),
                stores.revisions()
                        .before(current)
                        .assigned(fleet)
                        .map(FleetSource::fleet)
                        .orElse(fleet));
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
    Value.Mapping withDataFlow(Value.Mapping annotations, Snapshot current, Fleet fleet) {
        return DataFlowNotes.annotate(annotations, source(current, fleet).fleet());
    }

    private String previous(Snapshot current, Fleet fleet, String next) {
        return stores.revisions().of(current, fleet.name()).replacedBy(next).orElse("");
    }

    private FleetView.Goal goalOfGit(Snapshot current, Fleet fleet) {
        String revision = current.revisionOf(fleet.name());
        Value.Mapping authors = annotations(fleet.name(), RolloutKind.CONFIG, revision);
        Value.Mapping notes =
                withKeptChange(EphemeralNote.annotate(authors, fleet), current, fleet);
        return new FleetView.Goal(
                "",
                revision,
                RolloutOrigin.GITOPS,
                RolloutRunner.GITOPS,
                SeparateApproverRule.followsUnpin(authors)
                        ? "an operator unpinned the fleet, so this rollout may include the undone change"
                        : "",
                policy(current, fleet.updates().configPolicy(), RolloutKind.CONFIG),
                RolloutPurpose.annotate(
                        withDataFlow(
                                isWithdrawal(current, fleet)
                                        ? RolloutFlag.WITHDRAWAL.annotate(notes)
                                        : notes,
                                current,
                                fleet),
                        previous(current, fleet, revision),
                        false));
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

    private Value.Mapping withKeptChange(Value.Mapping annotations, Snapshot current, Fleet fleet) {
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
                .map(earlier -> KeptChangeNote.annotate(annotations, earlier.change().to()))
                .orElse(annotations);
    }

    /** Who wrote the commits that the rollout follows from. */
    Value.Mapping annotations(String fleet, RolloutKind kind, String revision) {
        return stores.authors().annotations(fleet, kind, revision);
    }

    /** The policy of this name, or the built-in one. */
    PolicySnapshot policy(Snapshot current, String name, RolloutKind kind) {
        return PolicySnapshot.of(current, name, kind, serverTimezone);
    }
}
