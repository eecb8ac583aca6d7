package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.fleet.gitops.model.Commit;
import java.util.List;
import java.util.Map;

/**
 * Relates rollouts and commits. A rollout that Git started belongs to the latest commit, up to its
 * revision, that affected its fleet: the revision itself may be a later commit for another fleet,
 * if the rollout had to wait for an earlier one. Thread-safe.
 */
public interface RolloutCommits {
    /** The commit of each of these rollouts that Git started. */
    Map<RolloutId, Commit> commitsOf(List<RolloutId> rollouts);

    /**
     * For rollouts of versions, the revision of the fleet's previous completed one of the same
     * kind.
     */
    Map<RolloutId, String> previousVersionRevisions(List<RolloutId> rollouts);

    /** The rollouts of a commit, at most 500; live ones first, then by fleet, the newest first. */
    List<RolloutId> rolloutsOf(String sha);

    /** The latest rollout of each fleet and kind that each of these commits started. */
    List<Result> resultsOf(List<String> shas);

    /**
     * @param regression whether one was found after the rollout completed
     */
    record Result(String sha, String fleet, RolloutStatus status, boolean regression) {}
}
