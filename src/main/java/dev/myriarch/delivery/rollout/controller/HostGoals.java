package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.EphemeralNote;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.delivery.rollout.policy.PolicyNames;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostPackage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Turns the target of a host package into the goal of a rollout. */
record HostGoals(Planning planning) {
    /**
     * @param isProven hosts that are new or were offline get proven secrets without approvals and
     *     windows, because their exporters fail until then
     */
    Goal of(
            Snapshot current,
            Fleet fleet,
            HostPackage hostPackage,
            HostTarget.Wanted target,
            boolean isProven) {
        PolicySnapshot policy =
                planning.goals()
                        .policy(
                                current,
                                PolicyNames.of(fleet, RolloutKind.of(hostPackage), false),
                                RolloutKind.of(hostPackage));
        boolean isExpedited = isProven && hostPackage == HostPackage.SECRETS;
        Value.Mapping notes =
                EphemeralNote.annotate(annotations(current, fleet, hostPackage, target), fleet);
        if (hostPackage != HostPackage.UPDATER) {
            // A new updater leaves the collector running: no queue is lost and no data flow
            // changes.
            notes = planning.goals().withDataFlow(notes, current, fleet);
        }
        return new Goal(
                "",
                target.version(),
                target.requester().isPresent() ? RolloutOrigin.UI : RolloutOrigin.GITOPS,
                target.requester().map(HostTarget.Requester::by).orElse(actor(hostPackage)),
                target.requester().map(HostTarget.Requester::reason).orElse(""),
                isExpedited ? policy.expedited() : policy,
                RolloutPurpose.annotate(notes, "", isExpedited));
    }

    /** For hosts that may have a newer version, so what has proven the target does not count. */
    Goal replacingNewer(
            Snapshot current, Fleet fleet, HostPackage hostPackage, HostTarget.Wanted target) {
        Goal goal = of(current, fleet, hostPackage, target, false);
        return new Goal(
                goal.purpose(),
                goal.from(),
                goal.to(),
                goal.origin(),
                goal.by(),
                goal.reason(),
                goal.policy(),
                RolloutFlag.REPLACES_NEWER.annotate(goal.annotations()));
    }

    /** Who changes the target of a package without a request. */
    static String actor(HostPackage hostPackage) {
        return isProgram(hostPackage) ? RolloutRunner.GITOPS : RolloutEvent.SYSTEM;
    }

    /** Git names the versions of programs, and nothing else about a host. */
    static boolean isProgram(HostPackage hostPackage) {
        return hostPackage == HostPackage.SUPERVISOR || hostPackage == HostPackage.UPDATER;
    }

    private Value.Mapping annotations(
            Snapshot current, Fleet fleet, HostPackage hostPackage, HostTarget.Wanted target) {
        Map<String, Value> entries = new LinkedHashMap<>();
        if (isProgram(hostPackage)) {
            entries.putAll(
                    planning.goals()
                            .annotations(
                                    fleet.name(),
                                    RolloutKind.of(hostPackage),
                                    current.revisionOf(fleet.name()))
                            .entries());
            entries.put(VersionNotes.COMMIT, Value.of(current.revisionOf(fleet.name())));
        } else {
            // A file has no author, so any person may approve. A requester is checked instead.
            entries.putAll(SeparateApproverRule.annotations(Optional.of(""), "").entries());
        }
        entries.put(VersionNotes.EXECUTOR, Value.of(VersionNotes.HOST_PACKAGE_EXECUTOR));
        entries.put(VersionNotes.EXECUTOR_REFERENCE, Value.of(hostPackage.text()));
        entries.put(VersionNotes.DESCRIPTION, Value.of(target.description()));
        return new Value.Mapping(entries);
    }
}
