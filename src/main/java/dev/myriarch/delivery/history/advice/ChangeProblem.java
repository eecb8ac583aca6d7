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
 * @param suspects the newest first; empty if no commit is blamed
 */
public record ChangeProblem(
        String title,
        boolean isFailure,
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
}
