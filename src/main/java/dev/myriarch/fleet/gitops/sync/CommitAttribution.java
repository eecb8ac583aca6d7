package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.lib.base.Sha256;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what each commit of a revision changes, by comparing it with the one before. While a file
 * cannot be parsed, its objects count as unchanged, so a typo is not mistaken for a deleted fleet.
 * Confined to one sync.
 */
final class CommitAttribution {
    private final Snapshot active;
    private final AgentMoves moves;
    private final FleetLosses agents;
    private final TimeBudget time;
    private final List<CommitChange> changes = new ArrayList<>();

    /**
     * By file with errors, the positions in {@link #changes} of the commits that have edited it.
     */
    private final Map<String, Set<Integer>> edits = new HashMap<>();

    private Tree before;

    /**
     * The objects at a commit.
     *
     * @param broken the hash of each file with errors, by path
     */
    record Tree(Snapshot snapshot, Map<String, String> broken) {
        static Tree of(String sha, List<RepositoryFile> files, ParsedRepository parsed) {
            Set<String> paths =
                    parsed.issues().stream()
                            .filter(Issue::isError)
                            .map(Issue::file)
                            .collect(Collectors.toSet());
            return new Tree(
                    parsed.snapshot(sha),
                    files.stream()
                            .filter(file -> paths.contains(file.path()))
                            .collect(
                                    Collectors.toMap(
                                            RepositoryFile::path,
                                            file -> Sha256.hex(file.content()))));
        }
    }

    CommitAttribution(Snapshot active, AgentMoves moves, FleetLosses agents, TimeBudget time) {
        this.active = active;
        this.moves = moves;
        this.agents = agents;
        this.time = time;
        this.before = new Tree(active, Map.of());
    }

    /**
     * A commit that cannot be read and the one after it become one change without a title.
     *
     * @param read returns the objects at a commit; not called for the last one
     * @return the oldest first
     */
    List<CommitChange> upTo(
            Tree candidate, RepositorySource source, Function<String, Optional<Tree>> read) {
        String revision = candidate.snapshot().revision();
        Optional<String> base = Optional.of(active.revision()).filter(each -> !each.isEmpty());
        Optional<List<Commit>> known = source.commits(base, revision);
        List<Commit> commits = known.orElse(List.of());
        if (commits.isEmpty()) {
            add(
                    Commit.ofFolder(revision, Instant.EPOCH),
                    known.map(_ -> CommitChange.Diff.NONE),
                    candidate,
                    candidate);
        }
        boolean followsGap = false;
        for (Commit commit : commits) {
            Optional<Tree> after =
                    commit.equals(commits.getLast())
                            ? Optional.of(candidate)
                            : read.apply(commit.sha());
            if (after.isPresent()) {
                add(
                        followsGap ? commit.withoutWords() : commit,
                        followsGap ? Optional.empty() : source.diff(base, commit.sha()),
                        after.get(),
                        candidate);
            }
            followsGap = after.isEmpty();
        }
        return List.copyOf(changes);
    }

    private void add(Commit commit, Optional<CommitChange.Diff> diff, Tree tree, Tree candidate) {
        Snapshot earlier = before.snapshot();
        Snapshot after = withLastValidObjects(tree).withPublicUrl(active.publicUrl());
        CommitObjectDiff comparison = new CommitObjectDiff(active, earlier, after, moves);
        FleetEffects effects =
                comparison.effects(fleets -> agents.renderingAlike(earlier, after, fleets, time));
        Set<String> edited = new HashSet<>(tree.broken().keySet());
        edited.addAll(before.broken().keySet());
        edited.removeIf(file -> Objects.equals(tree.broken().get(file), before.broken().get(file)));
        Set<String> users = usersOf(edited, after);
        Set<String> keys = comparison.keys();
        keys.addAll(users);
        effects.parts()
                .keySet()
                .forEach(fleet -> keys.add(ObjectMeta.key(ObjectKind.FLEET, fleet)));
        changes.add(
                new CommitChange(
                        commit.sha(),
                        commit.subject(),
                        commit.author(),
                        keys,
                        effects.plus(FleetEffects.ofKeys(users, Set.of())),
                        diff,
                        edited.isEmpty()
                                ? OverwrittenCommits.fleets(
                                        earlier,
                                        after,
                                        candidate.snapshot(),
                                        effects.parts().keySet(),
                                        time)
                                : Set.of()));
        for (String file : edited) {
            Set<Integer> positions = edits.computeIfAbsent(file, _ -> new HashSet<>());
            positions.add(changes.size() - 1);
            if (!tree.broken().containsKey(file)) {
                join(positions);
                edits.remove(file);
            }
        }
        before = new Tree(after, tree.broken());
    }

    /**
     * The commits that break and repair a file are one change: neither can be reverted alone. An
     * edit between them is part of that change, but what it does in other files stays its own.
     */
    private void join(Set<Integer> positions) {
        int first = Collections.min(positions);
        FleetEffects all = changes.get(first).effects();
        // Each commit has the names that the fleets had then.
        for (CommitChange later : changes.subList(first + 1, changes.size())) {
            all = all.after(later.effects());
        }
        all = all.plus(changes.getLast().effects());
        for (int position = changes.size() - 1; position >= first; position--) {
            CommitChange change = changes.get(position);
            if (positions.contains(position)) {
                changes.set(position, change.with(change.effects().plus(all)));
            }
            all = all.before(change.effects());
        }
    }

    private Snapshot withLastValidObjects(Tree tree) {
        if (tree.broken().isEmpty()) {
            return tree.snapshot();
        }
        Predicate<RepositoryObject> isBroken =
                object -> tree.broken().containsKey(object.meta().origin().file());
        Map<String, RepositoryObject> objects = new LinkedHashMap<>();
        Stream.concat(
                        tree.snapshot().objects().stream().filter(isBroken.negate()),
                        before.snapshot().objects().stream().filter(isBroken))
                .forEach(object -> objects.putIfAbsent(object.meta().key(), object));
        return new Snapshot(tree.snapshot().revision(), List.copyOf(objects.values()));
    }

    /** The keys of the objects in these files, and of the fleets that use their blueprints. */
    private static Set<String> usersOf(Set<String> files, Snapshot snapshot) {
        Set<String> keys = new HashSet<>();
        snapshot.objects().stream()
                .filter(object -> files.contains(object.meta().origin().file()))
                .forEach(object -> keys.add(object.meta().key()));
        snapshot.fleetsByBlueprint()
                .forEach((blueprint, fleets) -> {
                    if (keys.contains(ObjectMeta.key(ObjectKind.BLUEPRINT, blueprint))) {
                        fleets.forEach(fleet -> keys.add(ObjectMeta.key(ObjectKind.FLEET, fleet)));
                    }
                });
        return keys;
    }
}
