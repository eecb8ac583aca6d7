package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HostFault;
import dev.myriarch.delivery.rollout.RolloutId;
import java.util.List;
import java.util.Optional;

/**
 * What has stopped or failed in a fleet. The fleets that wait for it show the same problem.
 *
 * @param isFailure false if the change only needs a decision
 * @param hasQueuedData whether an exporter retries, so that a restart can lose data
 * @param suspects the newest first; empty if no commit is blamed
 */
public record ChangeProblem(
        String title,
        boolean isFailure,
        boolean hasQueuedData,
        String fleet,
        HostFault fault,
        List<OwnCommit> suspects,
        Optional<RolloutId> rollout) {
    private static final int MAX_SUSPECTS = 10;

    public ChangeProblem {
        suspects = suspects.stream().limit(MAX_SUSPECTS).toList();
    }

    public String key() {
        return rollout.map(id -> "rollout " + id).orElse("fleet " + fleet);
    }

    /** What an answer leads to; empty for a kind that is never recommended. */
    public Optional<String> consequenceOf(NextAnswer answer) {
        String loss =
                hasQueuedData
                        ? "; a collector that restarts loses what it has queued in memory"
                        : "";
        return Optional.ofNullable(
                switch (answer.kind()) {
                    case UNDO ->
                            "fleet %s returns to its last good configuration, without the undone commit and any later ones, and is pinned: it gets no new configuration until Git has a fix%s"
                                    .formatted(fleet, loss);
                    case ROLLBACK -> "the changed hosts return to what they ran before" + loss;
                    case GIT_REVERT ->
                            "Git no longer has the change, so no later rollout brings it back"
                                    + loss;
                    case FIX -> "the hosts stay as they are until that commit rolls out";
                    case MANUAL -> "the fault stays until you have done that";
                    case RETRY -> "the failed hosts get the change again";
                    case WAIT ->
                            "the collectors drop data once their queues are full or their retries run out; an undo would restart them, and lose what they have queued in memory";
                    default -> null;
                });
    }
}
