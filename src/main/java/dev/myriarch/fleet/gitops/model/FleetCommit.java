package dev.myriarch.fleet.gitops.model;

import java.util.List;

/**
 * A commit that changes a fleet.
 *
 * @param subject empty, like the author, for a directory and for commits that the server could not
 *     tell apart
 * @param revision the revision with which it was synced
 * @param fleets all that it touches, sorted
 */
public record FleetCommit(
        String sha, String subject, String author, String revision, List<String> fleets) {
    public FleetCommit {
        fleets = List.copyOf(fleets);
    }

    /** Whether it has the subject that {@code git revert} writes for the other commit. */
    public boolean isNamedRevertOf(FleetCommit original) {
        return subject.equals("Revert \"" + original.subject + '"');
    }

    public boolean hasTitle() {
        return !author.isEmpty() || !subject.isEmpty();
    }
}
