package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.OwnCommits;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the hashes of the {@link OwnCommits} of rollouts that are live or have an open failure.
 * {@code commit accept} takes only those, while the entries of a rollout can name more: a commit
 * that already ran as a hotfix, or one that changes only an upstream fleet. Thread-safe.
 */
record BroughtCommits(CommitHistory commits, RolloutCommits links) {
    /**
     * A list is empty if the commits are not known.
     *
     * @param known an earlier result; the commits of a rollout do not change
     */
    Map<RolloutId, List<String>> of(
            FleetHistory history,
            List<Rollout> rollouts,
            List<Mark> open,
            Map<RolloutId, List<String>> known) {
        Map<RolloutId, List<String>> found = new HashMap<>();
        for (Rollout rollout : rollouts) {
            RolloutId id = rollout.id();
            boolean isOpen =
                    rollout.state().status().isLive()
                            || open.stream().anyMatch(mark -> mark.rollout().equals(id.uuid()));
            if (isOpen && namesSeveralCommits(history, id)) {
                List<String> earlier = known.get(id);
                found.put(id, earlier == null ? read(rollout) : earlier);
            }
        }
        return found;
    }

    /** Most rollouts have one commit, and need no query. */
    private static boolean namesSeveralCommits(FleetHistory history, RolloutId rollout) {
        return history.entries().stream()
                        .filter(each -> each.status().rollouts().contains(rollout))
                        .mapToInt(HistoryEntry::commitCount)
                        .sum()
                > 1;
    }

    private List<String> read(Rollout rollout) {
        return OwnCommits.read(commits, links, List.of(rollout)).of(rollout.id()).stream()
                .map(FleetCommit::sha)
                .limit(FleetHistory.MAX_ENTRIES)
                .toList();
    }
}
