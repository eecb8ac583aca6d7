package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.GitRevert;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Withholds a {@code git revert} that could restore a change that has failed or was undone in any
 * fleet. Pure.
 */
public record GitRevertGuard(RevisionStore.State state) {
    /** The revisions of the open failures, which the log for {@link #checked} must include. */
    public Stream<String> failedRevisions() {
        return state.fleets().values().stream()
                .flatMap(each -> each.openMarks().stream())
                .map(Mark::revision);
    }

    public GitRevert checked(GitRevert revert, CommitLog log) {
        return restoresFailure(revert, _ -> log)
                ? GitRevert.withoutCommand(
                        "reverting the commits could restore a change that has failed or was undone; undo them by editing the files, except for what they fix",
                        revert.commits())
                : revert;
    }

    /**
     * Whether the commits may have fixed a failure or an undone change in a fleet, or revert its
     * latest failed change.
     */
    public boolean restoresFailure(GitRevert revert, Function<String, CommitLog> logSince) {
        List<String> revisions = revert.commits().stream().map(FleetCommit::revision).toList();
        for (String fleet : revert.fleets()) {
            if (state.of(fleet).undos().stream()
                    .filter(undo -> !revisions.contains(undo.change().revision()))
                    .flatMap(undo -> undo.possibleFixes().stream())
                    .anyMatch(fix -> revisions.contains(fix.revision()))) {
                return true;
            }
            List<Mark> failures =
                    state.of(fleet).marks().stream()
                            .filter(mark -> mark.isOpen() || isFixed(mark.end().orElseThrow()))
                            // The command undoes these too.
                            .filter(mark -> !revisions.contains(mark.revision()))
                            .toList();
            if (failures.isEmpty()) {
                continue;
            }
            String latest = failures.getLast().revision();
            if (failures.stream()
                            .flatMap(GitRevertGuard::possibleFixes)
                            .anyMatch(revisions::contains)
                    || logSince.apply(latest).reverts(revert.commits(), fleet, latest)) {
                return true;
            }
        }
        return false;
    }

    /** The check can pass under a later revision than the one that has the fix. */
    private static Stream<String> possibleFixes(Mark mark) {
        return mark.end().stream()
                .flatMap(end ->
                        Stream.concat(
                                end.replaced().stream()
                                        .dropWhile(each -> !each.equals(mark.revision())),
                                Stream.of(end.revision())));
    }

    private static boolean isFixed(Mark.End end) {
        return end.how() != Mark.How.ACCEPTED && !end.replaced().isEmpty();
    }
}
