package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.GitRevert;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Withholds a {@code git revert} that could restore a change that has failed or was undone in any
 * fleet. Pure.
 */
public record GitRevertGuard(RevisionStore.State state) {
    private static final Set<FleetEffects.Part> CONFIG = Set.of(FleetEffects.Part.CONFIG);

    /**
     * The revisions of the open failures and undos, which the log for {@link #checked} must
     * include.
     */
    public Stream<String> failedRevisions() {
        return state.fleets().values().stream()
                .flatMap(each ->
                        Stream.concat(
                                each.openMarks().stream().map(Mark::revision),
                                each.undos().stream()
                                        .filter(FleetRevisions.Undo::isOpen)
                                        .map(undo -> undo.change().revision())));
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
                    .anyMatch(undo ->
                            restores(
                                    revert,
                                    fleet,
                                    undo,
                                    logSince.apply(undo.change().revision())))) {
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

    /**
     * Any commit between the undone change and the fleet's next good revision may be the fix, also
     * one that still waits for its promotion.
     */
    private static boolean restores(
            GitRevert revert, String fleet, FleetRevisions.Undo undo, CommitLog log) {
        String undone = undo.change().revision();
        if (log.between(fleet, CONFIG, "", undone).stream().anyMatch(revert.commits()::contains)) {
            // The command reverts the undone change too.
            return false;
        }
        return Stream.concat(
                        undo.possibleFixes().stream().map(FleetRevisions.Entry::revision),
                        log.latestRevision().filter(_ -> undo.isOpen()).stream())
                .flatMap(end -> log.between(fleet, CONFIG, undone, end).stream())
                .anyMatch(revert.commits()::contains);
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
