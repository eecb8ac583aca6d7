package dev.myriarch.fleet.gitops.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One of the commits that a revision adds to the one that was applied before it. Commits that
 * cannot be told apart, and a revision of a directory, are one change without subject and author.
 *
 * @param objects keys of the objects that it changes and of the fleets that it can affect
 * @param diff empty unless it is exactly one commit, which {@code git revert} can undo, or changes
 *     no file below {@code gitops.path}
 * @param overwrittenIn the fleets in which later commits of the revision leave nothing of it
 */
public record CommitChange(
        String sha,
        String subject,
        String author,
        Set<String> objects,
        FleetEffects effects,
        Optional<Diff> diff,
        Set<String> overwrittenIn) {
    public CommitChange {
        objects = Set.copyOf(objects);
        overwrittenIn = Set.copyOf(overwrittenIn);
    }

    /** Whether it is a single commit of which the author is known. */
    public boolean hasTitle() {
        return !author.isEmpty() || !subject.isEmpty();
    }

    /** Whether the server could not follow the branch from the earlier commits to this one. */
    boolean mayBeForcePush() {
        return !hasTitle() && diff.isEmpty();
    }

    /** Whether it can affect the fleet, and edits one of these blueprints. */
    boolean editsBlueprintOf(String fleet, Set<String> blueprints) {
        return objects.contains(ObjectMeta.key(ObjectKind.FLEET, fleet))
                && blueprints.stream()
                        .map(name -> ObjectMeta.key(ObjectKind.BLUEPRINT, name))
                        .anyMatch(objects::contains);
    }

    public CommitChange with(FleetEffects other) {
        return new CommitChange(sha, subject, author, objects, other, diff, overwrittenIn);
    }

    public FleetCommit in(String revision) {
        return new FleetCommit(
                sha, subject, author, revision, List.copyOf(effects.parts().keySet()));
    }

    /**
     * The files that a commit changes.
     *
     * @param mainline of a merge, the parent that it is compared with, from 1; otherwise 0
     * @param files from the root of the Git repository
     * @param leavesPath whether one of them is outside {@code gitops.path}
     * @param before hash of their names and contents before the commit
     * @param after the same after it
     * @param edits by file, for those whose lines were compared
     */
    public record Diff(
            int mainline,
            Set<String> files,
            boolean leavesPath,
            String before,
            String after,
            Map<String, List<LineEdit>> edits) {
        /** Of commits that change nothing below {@code gitops.path}. */
        public static final Diff NONE = new Diff(0, Set.of(), false, "", "", Map.of());

        public Diff {
            files = Set.copyOf(files);
            edits = Map.copyOf(edits);
        }

        List<LineEdit> editsOf(String file) {
            return edits.getOrDefault(file, List.of(LineEdit.WHOLE_FILE));
        }

        boolean undoes(Diff other) {
            return before.equals(other.after) && after.equals(other.before);
        }
    }
}
