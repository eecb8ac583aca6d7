package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a history by commit: the state of each one, and which ones undo others. Immutable. */
public final class CommitStates {
    private final FleetHistory history;

    /** By revert, the earlier commit that it reverts. */
    private final Map<OwnCommit, OwnCommit> targets = new HashMap<>();

    private final Set<OwnCommit> undos = new HashSet<>();
    private final Set<OwnCommit> revertedInGit;
    private final Set<OwnCommit> revertedOnHosts;

    /** The hashes of the commits that the hosts lost when the branch was reset. */
    private final Set<String> dropped;

    public CommitStates(FleetHistory history) {
        this.history = history;
        Map<String, OwnCommit> byHash = new HashMap<>();
        Map<String, OwnCommit> byRevertSubject = new HashMap<>();
        for (OwnCommit commit : newestFirst(history.entries().stream()).reversed()) {
            // Fall back to the subject: after another edit of the file, a revert is no exact
            // inverse.
            Optional<OwnCommit> target =
                    commit.reverts()
                            .map(byHash::get)
                            .or(() -> Optional.ofNullable(byRevertSubject.get(commit.subject())));
            target.ifPresent(each -> targets.put(commit, each));
            boolean isRevert =
                    commit.reverts().isPresent() || FleetCommit.isRevertSubject(commit.subject());
            if (isRevert && target.filter(undos::contains).isEmpty()) {
                undos.add(commit);
            }
            byHash.put(commit.sha(), commit);
            byRevertSubject.put(FleetCommit.revertSubject(commit.subject()), commit);
        }
        revertedInGit = revertedIn(history.entries().stream());
        List<HistoryEntry> reached =
                history.entries().stream()
                        .filter(each -> !each.isHotfix() && isOnHosts(each))
                        .toList();
        List<HistoryEntry> kept = withoutDropped(reached);
        revertedOnHosts = revertedIn(kept.stream());
        dropped = new HashSet<>();
        reached.forEach(entry -> of(entry).forEach(each -> dropped.add(each.sha())));
        for (HistoryEntry entry : kept) {
            of(entry).forEach(each -> dropped.remove(each.sha()));
            dropped.remove(entry.revision());
            dropped.remove(entry.source().through());
        }
    }

    /**
     * Removes the entries that were dropped when a force push, or an edit of a synced directory,
     * returned to an earlier revision.
     */
    private static List<HistoryEntry> withoutDropped(List<HistoryEntry> entries) {
        Map<String, Integer> first = new HashMap<>();
        for (int index = 0; index < entries.size(); index++) {
            first.putIfAbsent(entries.get(index).revision(), index);
            first.putIfAbsent(entries.get(index).source().through(), index);
        }
        List<HistoryEntry> kept = new ArrayList<>();
        int index = entries.size() - 1;
        while (index >= 0) {
            HistoryEntry entry = entries.get(index);
            kept.add(entry);
            // An entry that was undone before it ran has taken nothing from the hosts.
            index =
                    entry.status().reason().code() == Code.UNDONE
                            ? index - 1
                            : Math.min(index - 1, first.getOrDefault(entry.revision(), index));
        }
        return kept.reversed();
    }

    /** The words that users see; {@link HistoryEntry.State} is the released form. */
    public enum State {
        WAITING,
        ROLLING_OUT,
        STOPPED,
        /** The hosts' revision contains it, although a later commit may override its values. */
        IN_EFFECT,
        UNDONE
    }

    /** The newest first. The revision itself stands for commits that are not known. */
    public static List<OwnCommit> of(HistoryEntry entry) {
        return entry.commits().isEmpty()
                ? List.of(
                        new OwnCommit(
                                entry.revision(),
                                "",
                                "",
                                false,
                                Optional.empty(),
                                Optional.empty()))
                : entry.commits();
    }

    /** An entry is undone when all its commits are. */
    public State stateOf(HistoryEntry entry) {
        return of(entry).stream()
                .map(each -> stateOf(entry, each))
                .filter(each -> each != State.UNDONE)
                .findFirst()
                .orElse(State.UNDONE);
    }

    public State stateOf(HistoryEntry entry, OwnCommit commit) {
        HistoryEntry.Status status = entry.status();
        if (entry.isHotfix() && status.state() == HistoryEntry.State.REPLACED) {
            return entryOfCommit(commit.sha())
                    .map(own -> stateOf(own, commit))
                    .orElse(State.UNDONE);
        }
        if (status.reason().code() == Code.UNDONE
                || (commit.isUndone() && commit.reverts().isEmpty())) {
            return State.UNDONE;
        }
        if (isOnHosts(entry)) {
            return revertedOnHosts.contains(commit) || dropped.contains(commit.sha())
                    ? State.UNDONE
                    : State.IN_EFFECT;
        }
        if (status.reason().code() == Code.REVERTED || isWithdrawnByRevert(status)) {
            return State.UNDONE;
        }
        if (status.state() == HistoryEntry.State.ROLLING_OUT) {
            return State.ROLLING_OUT;
        }
        return status.state() == HistoryEntry.State.STOPPED
                        || status.reason().outlook() != HistoryReason.Outlook.COMING
                ? State.STOPPED
                : State.WAITING;
    }

    /**
     * Why one commit of an entry is in its state. A completed entry's own reason says only that the
     * fleet runs a later revision, not whether the commit is still in effect.
     */
    public HistoryReason reasonOf(HistoryEntry entry, OwnCommit commit) {
        HistoryReason own = entry.status().reason();
        State state = stateOf(entry, commit);
        if (state == State.UNDONE
                && own.code() != Code.REVERTED
                && own.code() != Code.UNDONE
                && !isWithdrawnByRevert(entry.status())) {
            return Code.UNDONE.because(
                    dropped.contains(commit.sha())
                            ? "the repository was reset to a revision without it"
                            : "a later commit has undone it");
        }
        if (state == State.IN_EFFECT && own.code() == Code.LATER_COMMIT) {
            return entry.status()
                    .failure()
                    .orElse(
                            Code.RUNNING.because(
                                    mayBeRewritten(entry)
                                            ? "the fleet runs a later revision, and a force push may have removed it; check the configuration"
                                            : "the fleet runs a later revision that contains it"));
        }
        return own;
    }

    /** After an amend or a rebase, the server cannot tell which changes the new commits keep. */
    private boolean mayBeRewritten(HistoryEntry entry) {
        return history.after(indexOf(entry)).stream()
                .filter(this::isOnHosts)
                .flatMap(each -> each.commits().stream())
                .anyMatch(each -> each.headSubject().isPresent());
    }

    /** Whether an operator reverted the entry, and a withdrawn promotion now holds it back. */
    private static boolean isWithdrawnByRevert(HistoryEntry.Status status) {
        return status.reason().has(Circumstances.Fact.REVERTED_HERE)
                && status.reason().outlook() != HistoryReason.Outlook.COMING;
    }

    /**
     * Whether the hosts have received the entry. A revert reopens completed entries, but the hosts
     * keep them until the revert has rolled out.
     */
    private boolean isOnHosts(HistoryEntry entry) {
        HistoryEntry.Status status = entry.status();
        return !status.state().isOpen()
                || (status.ran()
                        && entry.kinds().equals(Set.of(RolloutKind.CONFIG))
                        && indexOf(entry) <= history.indexOf(history.summary().running()));
    }

    /**
     * @param prefix of a commit's hash
     */
    public Optional<HistoryEntry> entryOfCommit(String prefix) {
        return history.at(
                history.lastIndex(entry ->
                        !entry.isHotfix()
                                && of(entry).stream()
                                        .anyMatch(each -> each.sha().startsWith(prefix))));
    }

    public Optional<HistoryEntry> entryOfRevision(String revision) {
        return history.at(history.indexOf(revision, Instant.MAX, Map.of()));
    }

    /** The entries that the rollout or revision of this cause brings, the oldest first. */
    public List<HistoryEntry> broughtBy(HistoryReason.Cause cause) {
        long named = entryOfRevision(cause.revision()).map(HistoryEntry::number).orElse(0L);
        return history.entries().stream()
                .filter(each ->
                        each.number() == named
                                || cause.rollout()
                                        .filter(rollout -> isBroughtBy(each.status(), rollout))
                                        .isPresent())
                .toList();
    }

    /**
     * Whether the rollout delivers the entry. An entry that completed without a rollout lists the
     * next rollout too, but must not be blamed for its failure.
     */
    private static boolean isBroughtBy(HistoryEntry.Status status, RolloutId rollout) {
        return status.rollouts().contains(rollout)
                && (status.state().isOpen() || status.failure().isPresent());
    }

    /** The oldest first. */
    public List<HistoryEntry> withReason(Code code) {
        return history.entries().stream()
                .filter(each -> each.status().reason().code() == code)
                .toList();
    }

    /** The commits of these entries that Git has not undone, the newest first. */
    public List<OwnCommit> standing(List<HistoryEntry> entries) {
        return entries.reversed().stream()
                .filter(each -> each.status().reason().code() != Code.UNDONE)
                .flatMap(each -> of(each).stream())
                .distinct()
                .filter(each -> !each.isUndone() && !revertedInGit.contains(each))
                .toList();
    }

    /** Whether no commit has changed the fleet after it. */
    public boolean isLatest(OwnCommit commit) {
        return isLatest(history, commit);
    }

    static boolean isLatest(FleetHistory history, OwnCommit commit) {
        return history.at(history.lastIndex(each -> !each.isHotfix()))
                .filter(each -> of(each).getFirst().equals(commit))
                .isPresent();
    }

    /**
     * Whether it reverts a change. The revert of a revert applies the change again, and is no undo.
     */
    public boolean isUndo(OwnCommit commit) {
        return undos.contains(commit);
    }

    /** Whether it has replaced the values of an earlier entry before that one completed. */
    public boolean overwritesUnfinished(OwnCommit commit) {
        return withReason(Code.UNDONE).stream()
                .flatMap(each -> history.at(history.indexOf(each.sample().undoneBy())).stream())
                .anyMatch(by -> of(by).contains(commit));
    }

    /** Whether it reverts a commit that the hosts still have. */
    public boolean undoesCommitInEffect(OwnCommit commit) {
        return isUndo(commit)
                && revertedBy(commit)
                        .flatMap(target ->
                                entryOfCommit(target.sha()).map(entry -> stateOf(entry, target)))
                        .equals(Optional.of(State.IN_EFFECT));
    }

    /**
     * False if there is no good revision before this entry, or if the latest one has a change which
     * Git has since undone.
     */
    public boolean canReturnToBefore(HistoryEntry entry) {
        int index = indexOf(entry);
        int good =
                history.lastIndex(each ->
                        history.summary().knownGood().contains(each.number())
                                && !each.fixes().contains(entry.number())
                                && indexOf(each) < index);
        return good >= 0
                && newestFirst(history.entries().stream().skip(good + 1L)).stream()
                        .filter(this::isUndo)
                        .allMatch(undo ->
                                revertedBy(undo)
                                        .flatMap(each -> entryOfCommit(each.sha()))
                                        .filter(target -> indexOf(target) > good)
                                        .isPresent());
    }

    private Set<OwnCommit> revertedIn(Stream<HistoryEntry> entries) {
        Set<OwnCommit> reverted = new HashSet<>();
        for (OwnCommit each : newestFirst(entries)) {
            if (!reverted.contains(each)) {
                revertedBy(each).ifPresent(reverted::add);
            }
        }
        return reverted;
    }

    private Optional<OwnCommit> revertedBy(OwnCommit revert) {
        return Optional.ofNullable(targets.get(revert));
    }

    private static List<OwnCommit> newestFirst(Stream<HistoryEntry> entries) {
        return entries.filter(each -> !each.isHotfix())
                .flatMap(each -> each.commits().reversed().stream())
                .distinct()
                .toList()
                .reversed();
    }

    private int indexOf(HistoryEntry entry) {
        return history.indexOf(entry.number());
    }
}
