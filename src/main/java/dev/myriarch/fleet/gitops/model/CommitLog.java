package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applied revisions with their commits. Finds a fleet's own commits between two of them, also under
 * its former names. A revision may be abbreviated. Pure.
 *
 * @param syncs the oldest first
 * @param hotfixes revisions that no sync brought
 * @param unapplied the latest revision, if it is rejected or awaits confirmation
 */
public record CommitLog(List<Sync> syncs, List<Hotfix> hotfixes, Optional<Sync> unapplied) {
    public static final CommitLog EMPTY = new CommitLog(List.of(), List.of(), Optional.empty());

    private static final int SHORT_DIGITS = 12;

    public CommitLog {
        syncs = List.copyOf(syncs);
        hotfixes = List.copyOf(hotfixes);
    }

    /**
     * @param sources the revision below the hotfix, then those whose changes it adds
     * @param parents for each added one, the revision after which its changes begin
     */
    public record Hotfix(String revision, List<String> sources, List<String> parents) {}

    /**
     * @param followsGap whether commits between the previous sync and these may be missing
     * @param commits the oldest first
     */
    public record Sync(String revision, boolean followsGap, List<CommitChange> commits) {
        public Sync {
            commits = List.copyOf(commits);
        }
    }

    /**
     * A commit as one fleet sees it.
     *
     * @param fleet the fleet's name at that commit
     * @param isOwn whether it is one of the commits that were asked for
     */
    record Item(CommitChange change, String revision, String fleet, boolean isOwn) {
        FleetCommit commit() {
            return change.in(revision);
        }

        /** After another edit of the same file, only its subject identifies a revert. */
        boolean reverts(Item earlier) {
            return commit().isNamedRevertOf(earlier.commit())
                    || change.diff()
                            .flatMap(diff -> earlier.change.diff().filter(diff::undoes))
                            .isPresent();
        }
    }

    /**
     * @param items the commits of all fleets, from the latest one back to the start of the range
     * @param isComplete whether none is missing
     */
    private record Walk(List<Item> items, boolean isComplete) {}

    /** The syncs that a revision contains, by index: all up to one, and some later ones. */
    private record Contents(int last, Set<Integer> picked) {
        boolean has(int index) {
            return index <= last || picked.contains(index);
        }
    }

    /**
     * The commits that change the fleet's configuration or versions, and that {@code to} has but
     * {@code from} lacks; the newest first.
     *
     * @param from if empty or not known, the result has the commits of the latest sync that changes
     *     the fleet
     */
    public List<FleetCommit> between(String fleet, String from, String to) {
        return between(fleet, FleetEffects.CONTENT, from, to);
    }

    /** The same for the commits that change one of these parts. */
    public List<FleetCommit> between(String fleet, Set<Part> parts, String from, String to) {
        return walk(fleet, parts, from, to).items().stream()
                .filter(Item::isOwn)
                .map(Item::commit)
                .toList();
    }

    /**
     * The commits of this log that a revision contains and that change one of these parts of the
     * fleet, the oldest first. Unlike {@link #between}, it lets a caller compare revisions in
     * either order.
     *
     * @return empty if the log lacks the revision
     */
    public Optional<List<FleetCommit>> commitsOf(String fleet, Set<Part> parts, String revision) {
        return select(fleet, revision, (change, name) -> change.effects().changes(name, parts));
    }

    /**
     * Like {@link #commitsOf}, plus the edits of the fleet's blueprints that did not change its
     * configuration at the time, for example because it overrode the setting.
     */
    public Optional<List<FleetCommit>> editsOf(
            String fleet, Set<String> blueprints, Set<Part> parts, String revision) {
        return select(
                fleet,
                revision,
                (change, name) ->
                        change.effects().changes(name, parts)
                                || (parts.contains(Part.CONFIG)
                                        && change.editsBlueprintOf(name, blueprints)));
    }

    /**
     * @param isWanted gets each commit with the name that the fleet had then
     */
    private Optional<List<FleetCommit>> select(
            String fleet, String revision, BiPredicate<CommitChange, String> isWanted) {
        return contents(revision, syncs.size() - 1)
                .map(this::syncsOf)
                .map(contained -> {
                    List<FleetCommit> commits = new ArrayList<>();
                    String name = fleet;
                    for (int index = syncs.size() - 1; index >= 0; index--) {
                        for (CommitChange change : syncs.get(index).commits().reversed()) {
                            if (contained.contains(index) && isWanted.test(change, name)) {
                                commits.add(change.in(syncs.get(index).revision()));
                            }
                            name = change.effects().formerNames().getOrDefault(name, name);
                        }
                    }
                    return commits.reversed();
                });
    }

    /**
     * The indexes of the syncs that a revision contains. A return to an earlier revision, as by a
     * force push, drops the syncs in between.
     */
    private Set<Integer> syncsOf(Contents contents) {
        Map<String, Integer> first = new HashMap<>();
        IntStream.range(0, syncs.size())
                .forEach(index -> first.putIfAbsent(syncs.get(index).revision(), index));
        Set<Integer> contained = new HashSet<>(contents.picked());
        int index = contents.last();
        while (index >= 0) {
            index = first.getOrDefault(syncs.get(index).revision(), index);
            contained.add(index--);
        }
        return contained;
    }

    /** The latest applied revision. */
    public Optional<String> latestRevision() {
        return syncs.reversed().stream().findFirst().map(Sync::revision);
    }

    /** Whether the log has the revision, and every commit since. */
    public boolean isCompleteSince(String revision) {
        return contents(revision, syncs.size() - 1)
                .filter(each -> syncs.stream().skip(each.last() + 1L).noneMatch(Sync::followsGap))
                .isPresent();
    }

    /** Whether later commits of its sync leave nothing of this one in the fleet. */
    public boolean isOverwritten(FleetCommit commit, String fleet) {
        return syncs.stream()
                .filter(sync -> sync.revision().equals(commit.revision()))
                .flatMap(sync -> sync.commits().stream())
                .anyMatch(each ->
                        each.overwrittenIn().contains(fleet) && each.sha().equals(commit.sha()));
    }

    /** Whether one of these commits reverts one of {@link #between(String, String, String)}. */
    public boolean reverts(List<FleetCommit> commits, String fleet, String from, String to) {
        List<Item> items = walk(fleet, FleetEffects.CONTENT, from, to).items();
        List<Item> own = items.stream().filter(Item::isOwn).toList();
        return items.stream()
                .takeWhile(each -> !each.isOwn())
                .filter(each -> commits.contains(each.commit()))
                .anyMatch(later -> own.stream().anyMatch(later::reverts));
    }

    /** The hash of the latest earlier commit that this one reverts exactly. */
    public Optional<String> revertedBy(FleetCommit commit) {
        List<CommitChange> upToIt =
                syncs.reversed().stream()
                        .flatMap(sync -> sync.commits().reversed().stream())
                        .dropWhile(each -> !each.sha().equals(commit.sha()))
                        .toList();
        return upToIt.stream()
                .findFirst()
                .flatMap(CommitChange::diff)
                .flatMap(diff ->
                        upToIt.stream()
                                .skip(1)
                                .filter(each -> each.diff().filter(diff::undoes).isPresent())
                                .findFirst())
                .map(CommitChange::sha);
    }

    /** How to undo the commits of {@link #between(String, String, String)} in Git. */
    public GitRevert revert(String fleet, String from, String to, Snapshot active) {
        return revert(fleet, FleetEffects.CONTENT, from, to, active);
    }

    /** The same for the commits that change one of these parts. */
    public GitRevert revert(
            String fleet, Set<Part> parts, String from, String to, Snapshot active) {
        return revert(walk(fleet, parts, from, to), fleet, parts, active);
    }

    /** How to undo one commit in Git, in all its fleets. */
    public GitRevert revert(CommitChange commit, String revision, Snapshot active) {
        // The planner gives no command that would delete this fleet.
        String created =
                commit.effects().parts().keySet().stream()
                        .filter(each -> commit.effects().changes(each, Set.of(Part.CREATION)))
                        .findFirst()
                        .orElse("");
        List<Item> items =
                syncs.stream()
                        .flatMap(sync ->
                                sync.commits().stream()
                                        .map(each ->
                                                new Item(
                                                        each,
                                                        sync.revision(),
                                                        created,
                                                        each.equals(commit))))
                        .dropWhile(each -> !each.isOwn())
                        .toList();
        return revert(
                new Walk(items.reversed(), isCompleteSince(revision)),
                created,
                Set.of(Part.values()),
                active);
    }

    private GitRevert revert(Walk walk, String fleet, Set<Part> parts, Snapshot active) {
        // The command runs on the head of the branch, whether or not the server has applied it.
        Stream<Item> later =
                unapplied.stream()
                        .flatMap(sync ->
                                sync.commits().reversed().stream()
                                        .map(change ->
                                                change.with(
                                                        new FleetEffects(
                                                                change.effects().parts(),
                                                                Map.of())))
                                        .map(change ->
                                                new Item(change, sync.revision(), fleet, false)));
        return GitRevertPlanner.planApplied(
                Stream.concat(later, walk.items().stream()).toList(),
                walk.isComplete(),
                parts,
                active);
    }

    private Walk walk(String fleet, Set<Part> parts, String from, String to) {
        Optional<Contents> end = contents(to, syncs.size() - 1);
        if (end.isEmpty()) {
            return new Walk(List.of(), false);
        }
        Optional<Contents> start = contents(from, end.get().last());
        // After a force push, a revision occurs twice. The range ends at its first occurrence.
        Contents upper = start.map(lower -> firstSince(lower.last(), end.get())).orElse(end.get());
        // Without a start, earlier syncs may belong to the change too.
        boolean isComplete = start.isPresent();
        List<Item> items = new ArrayList<>();
        String name = fleet;
        for (int index = syncs.size() - 1; index > start.map(Contents::last).orElse(-1); index--) {
            Sync sync = syncs.get(index);
            boolean isInRange = upper.has(index) && (start.isEmpty() || !start.get().has(index));
            boolean hasOwn = false;
            for (CommitChange change : sync.commits().reversed()) {
                boolean isOwn = isInRange && change.effects().changes(name, parts);
                items.add(new Item(change, sync.revision(), name, isOwn));
                hasOwn |= isOwn;
                name = change.effects().formerNames().getOrDefault(name, name);
            }
            isComplete &= !sync.followsGap();
            if (hasOwn && start.isEmpty()) {
                break;
            }
        }
        return new Walk(items, isComplete);
    }

    private Contents firstSince(int first, Contents end) {
        int index = first;
        while (!syncs.get(index).revision().equals(syncs.get(end.last()).revision())) {
            index++;
        }
        return new Contents(index, end.picked());
    }

    private Optional<Contents> contents(String revision, int latest) {
        Hotfix hotfix =
                hotfixes.stream()
                        .filter(each ->
                                isNamed(each.revision(), revision)
                                        || ShortRevision.of(each.revision()).equals(revision))
                        .findFirst()
                        .orElseGet(() -> new Hotfix(revision, List.of(revision), List.of()));
        Set<Integer> picked = new HashSet<>();
        for (int fix = 0; fix < hotfix.parents().size(); fix++) {
            int end = lastIndex(hotfix.sources().get(fix + 1), syncs.size() - 1);
            int parent = lastIndex(hotfix.parents().get(fix), end);
            if (parent < 0) {
                return Optional.empty();
            }
            IntStream.rangeClosed(parent + 1, end).forEach(picked::add);
        }
        int last = lastIndex(hotfix.sources().getFirst(), latest);
        return last < 0 ? Optional.empty() : Optional.of(new Contents(last, picked));
    }

    private int lastIndex(String revision, int latest) {
        int index = latest;
        while (index >= 0 && !isNamed(syncs.get(index).revision(), revision)) {
            index--;
        }
        return index;
    }

    private static boolean isNamed(String revision, String name) {
        return revision.equals(name)
                || (name.length() >= SHORT_DIGITS && revision.startsWith(name));
    }
}
