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
    /** How {@code git revert} begins a subject. */
    private static final String REVERT = "Revert \"";

    public FleetCommit {
        fleets = List.copyOf(fleets);
    }

    /** Whether it has the subject that {@code git revert} writes for the other commit. */
    public boolean isNamedRevertOf(FleetCommit original) {
        return subject.equals(revertSubject(original.subject));
    }

    /** The same for any commit. */
    public boolean isNamedRevert() {
        return isRevertSubject(subject);
    }

    /** The subject that {@code git revert} writes for a commit with this subject. */
    public static String revertSubject(String subject) {
        return REVERT + subject + '"';
    }

    public static boolean isRevertSubject(String subject) {
        return subject.startsWith(REVERT);
    }

    public boolean hasTitle() {
        return !author.isEmpty() || !subject.isEmpty();
    }
}
