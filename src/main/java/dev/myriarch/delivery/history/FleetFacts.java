package dev.myriarch.delivery.history;

import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.PinObstacle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the leader knows of a fleet after it has planned.
 *
 * @param rollouts the recent ones, the newest first
 * @param waits why live rollouts do not move
 * @param whyPinned why the pin of an undo stays
 */
record FleetFacts(
        Followed followed,
        FleetRevisions revisions,
        List<Rollout> rollouts,
        Optional<RolloutId> rolledBackTo,
        Map<RolloutId, Waiting> waits,
        Map<RolloutId, HostFault> faults,
        Map<RolloutKind, HistoryStore.Hosts> hosts,
        List<CatchUpWait> catchUps,
        Optional<PinObstacle> whyPinned,
        Map<String, HistoryStore.Sync> syncs,
        Remedies remedies) {

    /**
     * @param revision the promoted or active one; empty while the first one waits
     * @param isEvaluated whether the agents were evaluated with it and with the pin
     * @param stages of the revisions that await their promotion, the oldest first
     * @param beforeHotfix what the revisions before the latest hotfix wait for
     */
    record Followed(
            String revision,
            boolean isEvaluated,
            List<Stage> stages,
            Optional<Stage> beforeHotfix,
            boolean areChangesStopped,
            Optional<FleetHistory.Rejection> rejection) {}

    /** The actions that depend on Git or on other fleets. */
    interface Remedies {
        /** Undoes the fleet's commits after {@code from}, up to {@code to}. */
        HistoryAction undo(String from, String to);

        /** Undoes one commit alone; empty if the log lacks it. */
        Optional<HistoryAction> undoCommit(String revision, String sha);

        /** Empty if the fleet has no open failure. */
        Optional<HistoryAction> accept(String fleet);

        /** What ends the wait for a promotion. */
        List<HistoryAction> of(Stage stage);

        /** See {@link Circumstances.Fact#CARRIES_FAILURE}. */
        boolean carriesFailure(Stage stage);

        /** See {@link Circumstances.Fact#PART_OF_LATER_REVISION}. */
        boolean isPartOfLaterRevision(int index, Followed followed);

        /** The processors that a boundary requires now, and did not in the assigned revision. */
        List<String> unenforced();
    }

    HistoryStore.Hosts hostsOf(RolloutKind kind) {
        return hosts.getOrDefault(kind, HistoryStore.Hosts.NONE);
    }

    HostFault faultOf(Rollout rollout) {
        return Optional.ofNullable(faults.get(rollout.id())).orElseGet(() -> HostFault.of(rollout));
    }

    /** The numbers of the entries that have completed without a failure. */
    List<Long> knownGoodIn(FleetHistory history) {
        return revisions.entries().stream()
                .filter(revisions::isKnownGood)
                .flatMap(each ->
                        history.at(history.indexOf(each.revision(), each.at(), syncs)).stream())
                .map(HistoryEntry::number)
                .distinct()
                .toList();
    }

    Optional<Pin> pin() {
        return revisions.pin().filter(Pin::holds);
    }

    /**
     * By a rollback, or because every changed host has failed under {@code rollbackFailedAgents}.
     */
    static boolean hasReturnedItsHosts(Rollout rollout) {
        return rollout.state().status() == RolloutStatus.ROLLED_BACK
                || (rollout.counts().of(TargetStatus.FAILED) > 0
                        && Stream.of(
                                        TargetStatus.IN_PROGRESS,
                                        TargetStatus.VERIFYING,
                                        TargetStatus.SUCCEEDED)
                                .allMatch(each -> rollout.counts().of(each) == 0)
                        && PolicyJson.read(rollout.policy()).gates().rollbackFailedAgents());
    }

    /** Empty text for a rollout that brings no revision, such as a restart or a chosen version. */
    static String revisionOf(Rollout rollout) {
        if (rollout.change().kind() == RolloutKind.CONFIG) {
            return rollout.isRestart() ? "" : rollout.change().to();
        }
        return rollout.request().origin() == RolloutOrigin.GITOPS
                ? VersionNotes.of(rollout).commit()
                : "";
    }
}
