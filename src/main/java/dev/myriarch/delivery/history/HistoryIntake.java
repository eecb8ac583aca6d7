package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.EntryComparison.Difference;
import dev.myriarch.delivery.history.HistoryStore.Sync;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the revisions that a fleet's history lacks, each compared once with the one before. After an
 * upgrade, these are all that the fleet's rollouts, pin and promotion name. Confined to one pass of
 * the leader.
 */
final class HistoryIntake {
    private static final int MAX_TITLE = 200;

    private final AssignmentHistory assignments;
    private final EntryComparison comparison;
    private final Function<String, CommitLog> logSince;
    private final CommitHistory synced;
    private final Instant now;

    /**
     * @param assignments of the active revision as Git declares it
     */
    HistoryIntake(
            AssignmentHistory assignments,
            EntryComparison comparison,
            Function<String, CommitLog> logSince,
            CommitHistory synced,
            Instant now) {
        this.assignments = assignments;
        this.comparison = comparison;
        this.logSince = logSince;
        this.synced = synced;
        this.now = now;
    }

    /** The fleet's present name, then its earlier ones. */
    static String[] names(FleetRevisions own) {
        return Stream.concat(
                        Stream.of(own.fleet()),
                        own.entries().reversed().stream().map(FleetRevisions.Entry::declaredAs))
                .distinct()
                .toArray(String[]::new);
    }

    /**
     * @param named the revisions that the fleet has had or awaits, the oldest first
     * @param awaited those that the promotion holds as changes, also if no present agent differs
     */
    FleetHistory upToDate(
            FleetHistory stored,
            FleetRevisions own,
            List<String> named,
            Set<String> awaited,
            Map<String, Sync> syncs) {
        String active = assignments.evaluated().revision();
        Function<String, Sync> syncOf =
                revision ->
                        syncs.getOrDefault(revision, new Sync(stored.position(), now, List.of()));
        String[] names =
                Stream.concat(Stream.of(names(own)), Stream.of(stored.fleet()))
                        .toArray(String[]::new);
        List<String> unseen =
                Stream.concat(
                                named.stream()
                                        // A hotfix takes its name from the entries of its fixes.
                                        .flatMap(each ->
                                                Stream.concat(
                                                        Stream.of(each),
                                                        syncOf.apply(each).fixes().stream()))
                                        .distinct()
                                        .filter(each ->
                                                !each.equals(active)
                                                        && HotfixId.parse(each).isEmpty())
                                        .filter(each ->
                                                stored.entries().isEmpty()
                                                        || syncOf.apply(each).position()
                                                                > stored.position())
                                        .sorted(
                                                Comparator.comparingLong(
                                                        each -> syncOf.apply(each).position())),
                                Stream.of(active))
                        .toList();
        FleetHistory history = stored.seen(own.fleet(), stored.revision(), stored.position());
        for (String revision : unseen) {
            Sync sync = syncOf.apply(revision);
            history =
                    (revision.equals(history.revision())
                                    ? history
                                    : add(
                                            history,
                                            revision,
                                            sync,
                                            names,
                                            awaited.contains(revision)))
                            .seen(own.fleet(), revision, sync.position());
        }
        for (String revision : named) {
            if (!syncOf.apply(revision).fixes().isEmpty()
                    && history.indexOf(revision, Instant.MAX, syncs) < 0) {
                history = withHotfix(history, revision, syncOf.apply(revision), syncs);
            }
        }
        return stored.entries().isEmpty() ? withLastGood(history, own, syncs) : history;
    }

    /** The rollout of the last good revision may be deleted, or it needed none. */
    private static FleetHistory withLastGood(
            FleetHistory history, FleetRevisions own, Map<String, Sync> syncs) {
        long good =
                own.entries().reversed().stream()
                        .filter(each ->
                                each.state() == FleetRevisions.State.GOOD && !each.byRevert())
                        .findFirst()
                        .map(each ->
                                history.numberAt(
                                        history.indexOf(each.revision(), Instant.MAX, syncs)))
                        .orElse(0L);
        return new FleetHistory(
                history.fleet(),
                history.revision(),
                history.position(),
                history.entries(),
                Map.of(RolloutKind.CONFIG, new FleetHistory.Completed(good, Optional.empty())),
                history.summary());
    }

    private FleetHistory add(
            FleetHistory history, String revision, Sync sync, String[] names, boolean isAwaited) {
        int last = history.lastIndex(each -> !each.isHotfix());
        Optional<FleetSource> before =
                last < 0 ? Optional.empty() : assignments.source(history.revision(), names);
        Optional<FleetSource> after = assignments.source(revision, names);
        Supplier<List<FleetCommit>> commits =
                () ->
                        logSince.apply(last < 0 ? revision : history.revision())
                                .between(history.fleet(), history.revision(), revision);
        Difference difference;
        if (before.isPresent() && after.isPresent()) {
            difference = comparison.compare(history.fleet(), before.get(), after.get());
        } else {
            difference =
                    last >= 0 && commits.get().isEmpty() ? Difference.NONE : Difference.UNKNOWN;
        }
        List<HistoryEntry> entries = new ArrayList<>(history.entries());
        if (difference.kinds().isEmpty() && !isAwaited) {
            entries.set(last, entries.get(last).through(revision));
            return history.with(entries);
        }
        long number = nextNumber(history);
        after.ifPresent(source -> comparison.findUndone(entries, number, source, history.fleet()));
        List<HistoryEntry.OwnCommit> own = ownCommits(history, revision, commits.get());
        var source =
                new HistoryEntry.Source(
                        revision,
                        ShortRevision.compact(own.isEmpty() ? revision : own.getFirst().sha()),
                        revision,
                        last < 0 ? sync.position() - 1 : history.position(),
                        sync.position(),
                        sync.at());
        entries.add(
                new HistoryEntry(
                        number,
                        source,
                        own,
                        Math.max(1, own.size()),
                        difference.kinds().isEmpty()
                                ? Difference.UNKNOWN.kinds()
                                : difference.kinds(),
                        List.of(),
                        difference.sample(),
                        HistoryEntry.Status.NEW));
        return history.with(entries);
    }

    private List<HistoryEntry.OwnCommit> ownCommits(
            FleetHistory history, String revision, List<FleetCommit> commits) {
        List<FleetCommit> standing =
                commits.size() < 3 || history.entries().isEmpty()
                        ? commits
                        : standing(history, revision);
        // Read from the oldest entry on, to recognize the revert of any commit in the history.
        String oldest =
                history.at(history.entries().isEmpty() ? -1 : 0)
                        .map(each -> each.source().through())
                        .orElse(revision);
        return commits.stream()
                .map(each ->
                        new HistoryEntry.OwnCommit(
                                each.sha(),
                                Ellipsis.inMiddle(each.subject(), MAX_TITLE),
                                Ellipsis.inMiddle(each.author(), MAX_TITLE),
                                !standing.contains(each)
                                        || (commits.size() > 1
                                                && logSince.apply(
                                                                history.entries().isEmpty()
                                                                        ? revision
                                                                        : history.revision())
                                                        .isOverwritten(each, history.fleet())),
                                logSince.apply(oldest).revertedBy(each),
                                each.hasTitle() || history.entries().isEmpty()
                                        ? Optional.empty()
                                        : headSubject(each)))
                .toList();
    }

    /** Empty for a directory. */
    private Optional<String> headSubject(FleetCommit untitled) {
        return synced.find(untitled.sha()).stream()
                .map(CommitHistory.Entry::commit)
                .filter(each -> each.sha().equals(untitled.sha()) && !each.subject().isEmpty())
                .map(each -> Ellipsis.inMiddle(each.subject(), MAX_TITLE))
                .findFirst();
    }

    /** The fleet's new commits, without those that are reverted in this revision already. */
    private List<FleetCommit> standing(FleetHistory history, String revision) {
        CommitLog log = logSince.apply(history.revision());
        boolean isLatest = log.syncs().getLast().revision().equals(revision);
        return isLatest
                ? log.revert(history.fleet(), history.revision(), revision, assignments.evaluated())
                        .commits()
                : log.between(history.fleet(), history.revision(), revision);
    }

    private static long nextNumber(FleetHistory history) {
        return history.entries().stream().mapToLong(HistoryEntry::number).max().orElse(0) + 1;
    }

    private FleetHistory withHotfix(
            FleetHistory history, String revision, Sync sync, Map<String, Sync> syncs) {
        List<HistoryEntry> fixes =
                sync.fixes().reversed().stream()
                        .flatMap(each ->
                                history.at(history.indexOf(each, Instant.MAX, syncs)).stream())
                        .toList();
        String label =
                history.at(
                                history.lastIndex(each ->
                                        !each.isHotfix()
                                                && each.source().position() <= sync.position()))
                        .filter(_ -> fixes.size() == sync.fixes().size())
                        .map(base ->
                                Stream.concat(Stream.of(base), fixes.reversed().stream())
                                        .map(HistoryEntry::label)
                                        .collect(Collectors.joining(" + ")))
                        .orElse(ShortRevision.compact(revision));
        Set<RolloutKind> kinds =
                fixes.stream().flatMap(each -> each.kinds().stream()).collect(Collectors.toSet());
        List<HistoryEntry> entries = new ArrayList<>(history.entries());
        entries.add(
                history.lastIndex(each -> each.source().position() <= sync.position()) + 1,
                new HistoryEntry(
                        nextNumber(history),
                        new HistoryEntry.Source(
                                revision, label, revision, sync.position(), sync.position(), now),
                        fixes.stream().flatMap(each -> each.commits().stream()).toList(),
                        fixes.stream().mapToInt(HistoryEntry::commitCount).sum(),
                        kinds.isEmpty() ? Difference.UNKNOWN.kinds() : kinds,
                        fixes.stream().map(HistoryEntry::number).toList(),
                        ChangeSample.NONE,
                        HistoryEntry.Status.NEW));
        return history.with(entries);
    }
}
