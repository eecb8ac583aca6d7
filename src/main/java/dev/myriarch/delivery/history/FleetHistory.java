package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The stored answer to what a fleet runs, what waits, and why. {@link HistoryIntake} adds entries,
 * and {@link HistoryRules} decides the rest. The entry number 0 and the index -1 stand for no
 * entry.
 *
 * @param revision the active one when the leader wrote it
 * @param position the sync of that revision
 * @param entries oldest first; a hotfix follows the entry that it is based on
 */
public record FleetHistory(
        String fleet,
        String revision,
        long position,
        List<HistoryEntry> entries,
        Map<RolloutKind, Completed> completed,
        Summary summary) {
    static final int MAX_REPLACED = 30;
    static final int MAX_ENTRIES = 250;

    public FleetHistory {
        entries = List.copyOf(entries);
        completed = Map.copyOf(completed);
    }

    /**
     * The entry up to which one kind of rollout is complete.
     *
     * @param rollout the latest completed rollout that has been counted
     */
    public record Completed(long entry, Optional<RolloutId> rollout) {
        static final Completed NONE = new Completed(0, Optional.empty());
    }

    /**
     * @param running the entry whose configuration the fleet runs
     * @param assigned the entry whose configuration its agents are assigned
     * @param catchUp why hosts lack what has completed, or why its rollout to moved hosts has
     *     stopped
     * @param knownGood the entries that an undo may return to; earlier releases stored none
     * @param brought see {@link BroughtCommits}; earlier releases stored none
     */
    public record Summary(
            long running,
            long assigned,
            Optional<HistoryReason> catchUp,
            Optional<Rejection> rejection,
            List<Long> knownGood,
            Map<RolloutId, List<String>> brought) {
        public Summary {
            knownGood = List.copyOf(knownGood);
            brought = Map.copyOf(brought);
        }

        public Summary(
                long running,
                long assigned,
                Optional<HistoryReason> catchUp,
                Optional<Rejection> rejection,
                List<Long> knownGood) {
            this(running, assigned, catchUp, rejection, knownGood, Map.of());
        }
    }

    /** Commits for the fleet that the server has not applied. */
    public record Rejection(int commits, HistoryReason reason) {}

    static FleetHistory empty(String fleet) {
        return new FleetHistory(
                fleet,
                "",
                0,
                List.of(),
                Map.of(),
                new Summary(0, 0, Optional.empty(), Optional.empty(), List.of()));
    }

    FleetHistory withBrought(Map<RolloutId, List<String>> brought) {
        var next =
                new Summary(
                        summary.running(),
                        summary.assigned(),
                        summary.catchUp(),
                        summary.rejection(),
                        summary.knownGood(),
                        brought);
        return new FleetHistory(fleet, revision, position, entries, completed, next);
    }

    /** The number of the entry up to which the configuration is complete. */
    long completedConfiguration() {
        return completed.getOrDefault(RolloutKind.CONFIG, Completed.NONE).entry();
    }

    /** Whether a rollout has an open finding that an outage of the destination could explain. */
    public boolean hasRetryableExportFailure() {
        return Stream.concat(
                        summary.catchUp().stream(),
                        entries.stream()
                                .map(HistoryEntry::status)
                                .flatMap(each ->
                                        Stream.concat(
                                                Stream.of(each.reason()), each.failure().stream())))
                .anyMatch(each -> each.has(Circumstances.Fact.RETRYABLE_EXPORT));
    }

    int indexOf(long number) {
        return lastIndex(each -> each.number() == number);
    }

    /**
     * The entry that a revision has for the fleet.
     *
     * @param at chooses among entries of the same revision
     */
    int indexOf(String wanted, Instant at, Map<String, HistoryStore.Sync> syncs) {
        Predicate<HistoryEntry> isNamed =
                each -> each.revision().equals(wanted) || each.source().through().equals(wanted);
        int then = lastIndex(isNamed.and(each -> !each.source().syncedAt().isAfter(at)));
        int named = then >= 0 ? then : lastIndex(isNamed);
        HistoryStore.Sync sync = syncs.get(wanted);
        return named >= 0 || sync == null || !sync.fixes().isEmpty() || sync.position() > position
                ? named
                : lastIndex(
                        each -> !each.isHotfix() && each.source().position() <= sync.position());
    }

    int lastIndex(Predicate<HistoryEntry> test) {
        int index = entries.size() - 1;
        while (index >= 0 && !test.test(entries.get(index))) {
            index--;
        }
        return index;
    }

    Optional<HistoryEntry> at(int index) {
        return index < 0 ? Optional.empty() : Optional.of(entries.get(index));
    }

    long numberAt(int index) {
        return at(index).map(HistoryEntry::number).orElse(0L);
    }

    /** The revision that the entry at this index changes; empty text for the first entry. */
    String revisionBefore(int index) {
        return entries.subList(0, Math.max(0, index)).reversed().stream()
                .filter(each -> !each.isHotfix())
                .findFirst()
                .map(each -> each.source().through())
                .orElse("");
    }

    /** The entries that a host lacks while it runs the one at this index. */
    List<HistoryEntry> after(int index) {
        List<Long> fixes = at(index).map(HistoryEntry::fixes).orElse(List.of());
        return entries.stream()
                .skip(index + 1L)
                .filter(each -> !each.isHotfix() && !fixes.contains(each.number()))
                .toList();
    }

    /**
     * The number of commits in {@link #after}, without each pair of a commit and its exact revert.
     */
    int commitsAfter(int index) {
        int count = 0;
        Set<String> reverted = new HashSet<>();
        for (HistoryEntry entry : after(index).reversed()) {
            count += entry.commitCount();
            for (HistoryEntry.OwnCommit commit : entry.commits()) {
                if (reverted.remove(commit.sha())) {
                    count -= 2;
                } else {
                    commit.reverts().ifPresent(reverted::add);
                }
            }
        }
        return count;
    }

    /**
     * The entries for a list, without those that only repeat the commits and the state of a hotfix.
     */
    public List<HistoryEntry> listed() {
        List<HistoryEntry> hotfixes =
                entries.stream()
                        .filter(each ->
                                !each.fixes().isEmpty()
                                        && each.status().state() != HistoryEntry.State.REPLACED)
                        .toList();
        return entries.stream()
                .filter(entry ->
                        hotfixes.stream()
                                .noneMatch(hotfix ->
                                        hotfix.fixes().contains(entry.number())
                                                && hotfix.status()
                                                        .reason()
                                                        .equals(entry.status().reason())))
                .toList();
    }

    /** Without the oldest entries, except those at the needed indexes. */
    List<HistoryEntry> limited(Set<Integer> needed, int current) {
        int excess = entries.size() - MAX_ENTRIES;
        List<HistoryEntry> kept = new ArrayList<>();
        for (int index = 0; index < entries.size(); index++) {
            boolean isOld =
                    index < current - MAX_REPLACED
                            && entries.get(index).status().state() == HistoryEntry.State.REPLACED;
            if (needed.contains(index) || !(isOld || index - kept.size() < excess)) {
                kept.add(entries.get(index));
            }
        }
        return kept;
    }

    FleetHistory with(List<HistoryEntry> next) {
        return new FleetHistory(fleet, revision, position, next, completed, summary);
    }

    FleetHistory seen(String name, String nextRevision, long nextPosition) {
        return new FleetHistory(name, nextRevision, nextPosition, entries, completed, summary);
    }
}
