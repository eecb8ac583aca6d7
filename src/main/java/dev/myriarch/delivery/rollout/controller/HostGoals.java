package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.policy.PolicyNames;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.HostPackage;
import java.util.List;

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
        // A new updater leaves the collector running: no queue is lost and no data flow changes.
        FleetNotes settings =
                hostPackage == HostPackage.UPDATER
                        ? FleetNotes.withoutReports(fleet)
                        : planning.goals().following(current, fleet);
        return new Goal(
                "",
                target.version(),
                target.requester().isPresent() ? RolloutOrigin.UI : RolloutOrigin.GITOPS,
                target.requester().map(HostTarget.Requester::by).orElse(actor(hostPackage)),
                target.requester().map(HostTarget.Requester::reason).orElse(""),
                isExpedited ? policy.expedited() : policy,
                notes(current, fleet, hostPackage, target)
                        .with(settings)
                        .withIf(isExpedited, RolloutFlag.EXPEDITED));
    }

    /** For hosts that may have a newer version, so what has proven the target does not count. */
    Goal replacingNewer(
            Snapshot current, Fleet fleet, HostPackage hostPackage, HostTarget.Wanted target) {
        Goal goal = of(current, fleet, hostPackage, target, false);
        return goal.with(goal.notes().with(RolloutFlag.REPLACES_NEWER));
    }

    /** Who changes the target of a package without a request. */
    static String actor(HostPackage hostPackage) {
        return isProgram(hostPackage) ? RolloutRunner.GITOPS : RolloutEvent.SYSTEM;
    }

    /** Git names the versions of programs, and nothing else about a host. */
    static boolean isProgram(HostPackage hostPackage) {
        return hostPackage == HostPackage.SUPERVISOR || hostPackage == HostPackage.UPDATER;
    }

    private RolloutNotes notes(
            Snapshot current, Fleet fleet, HostPackage hostPackage, HostTarget.Wanted target) {
        String commit = isProgram(hostPackage) ? current.revisionOf(fleet.name()) : "";
        // A file has no author, so any person may approve. A requester is checked instead.
        RolloutAuthors authors =
                isProgram(hostPackage)
                        ? planning.goals()
                                .authors(fleet.name(), RolloutKind.of(hostPackage), commit)
                        : RolloutAuthors.NOBODY;
        return RolloutNotes.NONE
                .with(authors)
                .with(
                        new VersionNotes(
                                VersionNotes.HOST_PACKAGE_EXECUTOR,
                                hostPackage.text(),
                                "",
                                Value.emptyMapping(),
                                commit,
                                List.of(),
                                target.description()));
    }
}
