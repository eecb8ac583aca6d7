package dev.myriarch.fleet.gitops.model;

import java.util.List;
import java.util.Optional;

/**
 * The commits that one sync found, {@code base..revision} in Git's notation.
 *
 * @param base the revision of the sync before, an ancestor of this one
 * @param commits their hashes
 * @param lastChange the latest of them that changed {@code gitops.path}; empty if none did
 */
public record CommitRange(String base, List<String> commits, Optional<String> lastChange) {
    public CommitRange {
        commits = List.copyOf(commits);
    }
}
