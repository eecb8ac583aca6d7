package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.assignment.FleetRevisions.Entry;
import dev.myriarch.fleet.assignment.FleetRevisions.Undo;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.GitRevert;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Withholds a {@code git revert} that could restore a change that has failed, was undone or was
 * stopped in any fleet. Each call reads at most one commit log, and only if a command's fleet has
 * such a change.
 *
 * @param readLog gives a log that includes these revisions
 */
public record GitRevertGuard(RevisionStore.State state, Function<Set<String>, CommitLog> readLog) {
    private static final Set<FleetEffects.Part> CONFIG = Set.of(FleetEffects.Part.CONFIG);

    public GitRevert checked(GitRevert revert) {
        return checked(revert, log(List.of(revert)));
    }

    /** The same for the commands of several fleets. */
    public Map<String, GitRevert> checkedAll(Map<String, GitRevert> reverts) {
        CommitLog log = log(reverts.values());
        return reverts.entrySet().stream()
                .collect(
                        Collectors.toMap(Map.Entry::getKey, each -> checked(each.getValue(), log)));
    }

    private GitRevert checked(GitRevert revert, CommitLog log) {
        return restoresFailure(revert, log)
                ? GitRevert.withoutCommand(
                        "git revert could restore a change that has failed or was undone, because these commits may be its fix; edit the files instead, and keep that fix",
                        revert.commits())
                : revert;
    }

    /** Whether the commits may have fixed or reverted a failed or undone change in a fleet. */
    public boolean restoresFailure(GitRevert revert) {
        return restoresFailure(revert, log(List.of(revert)));
    }

    private boolean restoresFailure(GitRevert revert, CommitLog log) {
        return revert.restoresRevertedCommit()
                || suspects(revert).anyMatch(each -> each.isRestoredBy(revert.commits(), log));
    }

    private CommitLog log(Collection<GitRevert> reverts) {
        Set<String> named =
                reverts.stream()
                        .distinct()
                        .flatMap(this::suspects)
                        .flatMap(Suspects::revisions)
                        .collect(Collectors.toSet());
        return named.isEmpty() ? CommitLog.EMPTY : readLog.apply(named);
    }

    private Stream<Suspects> suspects(GitRevert revert) {
        List<String> revisions = revert.commits().stream().map(FleetCommit::revision).toList();
        return revert.fleets().stream().map(each -> Suspects.of(state.of(each), revisions));
    }

    /** A fleet's failed, undone and stopped changes, without those that the command reverts too. */
    private record Suspects(String fleet, List<Mark> failures, List<Undo> undos) {
        static Suspects of(FleetRevisions own, List<String> reverted) {
            return new Suspects(
                    own.fleet(),
                    own.marks().stream()
                            .filter(mark -> mark.isOpen() || isFixed(mark.end().orElseThrow()))
                            .filter(mark -> !reverted.contains(mark.revision()))
                            .toList(),
                    Stream.concat(own.undos().stream(), own.replacedStops().stream())
                            .filter(undo -> !reverted.contains(undo.change().revision()))
                            .toList());
        }

        /** What the log must include. */
        Stream<String> revisions() {
            return Stream.concat(
                    latestFailure(),
                    undos.stream()
                            .flatMap(undo ->
                                    Stream.concat(
                                            Stream.of(undo.by(), undo.change()),
                                            undo.possibleFixes().stream()))
                            .map(Entry::revision));
        }

        private Stream<String> latestFailure() {
            return failures.reversed().stream().limit(1).map(Mark::revision);
        }

        boolean isRestoredBy(List<FleetCommit> commits, CommitLog log) {
            List<String> reverted = commits.stream().map(FleetCommit::revision).toList();
            return failures.stream()
                            .flatMap(GitRevertGuard::possibleFixes)
                            .anyMatch(reverted::contains)
                    || latestFailure()
                            .anyMatch(revision -> log.reverts(commits, fleet, "", revision))
                    || undos.stream().anyMatch(undo -> mayFix(commits, undo, log));
        }

        /**
         * Any commit between the undone change and the fleet's next good revision may be the fix,
         * also one that still waits for its promotion. A revert of any commit that the undo took
         * back counts at any later time, because the fix may be an override that is removed later.
         */
        private boolean mayFix(List<FleetCommit> commits, Undo undo, CommitLog log) {
            String undone = undo.change().revision();
            // The undone revision may end with another fleet's commit, so compare the own ones.
            if (log.between(fleet, CONFIG, "", undone).stream().anyMatch(commits::contains)) {
                return false;
            }
            return log.reverts(commits, fleet, undo.by().revision(), undone)
                    || Stream.concat(
                                    undo.possibleFixes().stream().map(Entry::revision),
                                    log.latestRevision().filter(_ -> undo.isOpen()).stream())
                            .flatMap(end -> log.between(fleet, CONFIG, undone, end).stream())
                            .anyMatch(commits::contains);
        }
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
