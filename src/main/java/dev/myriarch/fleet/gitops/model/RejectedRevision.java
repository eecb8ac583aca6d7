package dev.myriarch.fleet.gitops.model;

import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A revision that was not applied: the commits that it blocks, and whose files are the cause. It
 * has nothing of their contents. Every team with a blocked commit may see its files, boundaries and
 * hashes, but not the names of other fleets or the titles of their commits.
 *
 * @param isHeld whether it is valid, and awaits a confirmation or an approval
 * @param commits those since the applied revision, the oldest first
 * @param files those with errors, at most 20
 * @param held what awaits a confirmation or an approval, deletions first
 * @param firstSync empty if the history of syncs does not have it
 */
public record RejectedRevision(
        String revision,
        boolean isHeld,
        List<CommitChange> commits,
        List<InvalidFile> files,
        List<HeldChange> held,
        Optional<FirstSync> firstSync) {
    private static final int MAX_FILES = 20;

    public RejectedRevision {
        commits = List.copyOf(commits);
        files = List.copyOf(files);
        held = List.copyOf(held);
    }

    /**
     * @param boundary the innermost one around the file
     */
    public record InvalidFile(String file, Optional<String> boundary) {}

    /**
     * @param file that of the fleet in the active revision
     * @param agents how many leave the fleet
     * @param awaitsFleet whether an operator of the fleet must approve; otherwise an administrator
     *     must confirm
     */
    public record HeldChange(
            Kind kind,
            String fleet,
            String file,
            Optional<String> boundary,
            long agents,
            boolean awaitsFleet) {
        public enum Kind {
            /** Includes a rename. */
            DELETION,
            /** Of second-person approval, or of {@code requireMoveApproval}. */
            APPROVAL_REMOVAL,
            /** Agents leave the fleet, for another one or for none. */
            MOVE
        }
    }

    /**
     * The first sync that was not applied since the last one that was.
     *
     * @param commit present if that sync brought exactly one, and the cause has not changed since
     * @param revert of that commit; present, with a command, only if it is safe
     */
    public record FirstSync(
            String revision,
            Instant at,
            Optional<FleetCommit> commit,
            Optional<GitRevert> revert) {}

    /**
     * @param boundaries of the active revision
     */
    public static RejectedRevision of(
            String revision,
            List<CommitChange> commits,
            List<Issue> issues,
            List<Boundary> boundaries) {
        return new RejectedRevision(
                revision,
                issues.stream()
                        .anyMatch(issue ->
                                issue.is(IssueCode.CONFIRMATION_NEEDED)
                                        || issue.is(IssueCode.MOVE_APPROVAL_NEEDED)),
                commits,
                issues.stream()
                        .filter(Issue::isError)
                        .map(Issue::file)
                        .filter(file -> !file.isEmpty())
                        .distinct()
                        .limit(MAX_FILES)
                        .map(file -> new InvalidFile(file, owner(file, boundaries)))
                        .toList(),
                List.of(),
                Optional.empty());
    }

    public RejectedRevision with(List<HeldChange> changes, Optional<FirstSync> first) {
        return new RejectedRevision(revision, isHeld, commits, files, changes, first);
    }

    /** The name of the innermost boundary around the file. */
    public static Optional<String> owner(String file, List<Boundary> boundaries) {
        return boundaries.stream()
                .filter(each -> file.startsWith(each.directory() + "/"))
                .max(Comparator.comparingInt(each -> each.directory().length()))
                .map(Boundary::name);
    }

    /** The blocked commits that touch the fleet, the newest first. */
    public List<FleetCommit> commitsOf(String fleet) {
        return commits.reversed().stream()
                .filter(each -> each.effects().parts().containsKey(fleet))
                .map(each -> each.in(revision))
                .toList();
    }

    /** The {@code git revert} of the oldest blocked commit, with the later ones that conflict. */
    public GitRevert revertOfOldest(Snapshot active) {
        // The revert is for no single fleet, and a fleet that the commit adds has no agents yet.
        return GitRevertPlanner.plan(
                commits.reversed().stream()
                        .map(each ->
                                new CommitLog.Item(
                                        each, revision, "", each.equals(commits.getFirst())))
                        .toList(),
                true,
                FleetEffects.CONTENT,
                active);
    }

    /** One sentence, which names no fleet. */
    public String reason() {
        if (!held.isEmpty()) {
            HeldChange first = held.getFirst();
            return "%s a fleet in %s%s%s %s, which blocks all commits"
                    .formatted(
                            switch (first.kind()) {
                                case DELETION -> "the deletion of";
                                case APPROVAL_REMOVAL -> "the removal of a required approval from";
                                case MOVE -> "a move of agents out of";
                            },
                            first.file(),
                            first.boundary().map(" of boundary "::concat).orElse(""),
                            held.size() == 1 ? " awaits" : " and changes of other fleets await",
                            first.awaitsFleet() ? "approval" : "confirmation");
        }
        if (isHeld) {
            return "revision %s awaits confirmation or approval"
                    .formatted(ShortRevision.compact(revision));
        }
        if (files.isEmpty()) {
            return "the repository is invalid, which blocks all commits";
        }
        InvalidFile first = files.getFirst();
        return "%s%s %s invalid, which blocks all commits"
                .formatted(
                        first.file(),
                        first.boundary().map(" of boundary "::concat).orElse(""),
                        files.size() == 1 ? "is" : "and other files are");
    }
}
