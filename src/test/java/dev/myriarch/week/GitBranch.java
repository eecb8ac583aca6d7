package dev.myriarch.week;

import dev.myriarch.fleet.gitops.git.InProcessGitSource;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.merge.MergeStrategy;
import org.eclipse.jgit.merge.ThreeWayMerger;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;

/**
 * The branch that both teams commit to, in a JGit repository in memory. Hashes are the same in
 * every run.
 */
final class GitBranch implements AutoCloseable {
    private static final String EXTENSION = ".yaml";

    private final Repository repository = InProcessGitSource.newRepository();
    private final InstantSource clock;
    private final Tampering tampering;
    private final List<Entry> commits = new ArrayList<>();
    private final List<Entry> applied = new ArrayList<>();
    private final Map<Integer, Entry> revertedByIndex = new HashMap<>();
    private String pushed = "";

    /** A commit; the first has the index 0. */
    record Entry(int index, String sha, String subject, Tree tree) {
        String shortSha() {
            return sha.substring(0, 7);
        }
    }

    GitBranch(InstantSource clock, Tampering tampering) {
        this.tampering = tampering;
        this.clock = clock;
    }

    RepositorySource source() {
        return new InProcessGitSource(repository, () -> pushed);
    }

    void commit(Tree tree, String team, String subject) {
        try (ObjectInserter inserter = repository.newObjectInserter()) {
            Map<String, String> sorted = new TreeMap<>();
            tree.files()
                    .forEach((file, content) ->
                            sorted.put(file + EXTENSION, tampering.file(content)));
            var formatter = new TreeFormatter();
            for (Map.Entry<String, String> file : sorted.entrySet()) {
                formatter.append(
                        file.getKey(),
                        FileMode.REGULAR_FILE,
                        inserter.insert(
                                Constants.OBJ_BLOB,
                                file.getValue().getBytes(StandardCharsets.UTF_8)));
            }
            var author =
                    new PersonIdent(team, team + "@example.org", clock.instant(), ZoneOffset.UTC);
            var commit = new CommitBuilder();
            commit.setTreeId(inserter.insert(formatter));
            commit.setAuthor(author);
            commit.setCommitter(author);
            commit.setMessage(subject);
            if (!commits.isEmpty()) {
                commit.setParentId(ObjectId.fromString(head().sha()));
            }
            commits.add(new Entry(commits.size(), inserter.insert(commit).name(), subject, tree));
            inserter.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the latest commit, as {@code git commit --amend} does. The files stay. */
    void reword(String subject) {
        commit(commits.removeLast().tree(), "operator", subject);
    }

    void push() {
        if (!isPushed() && head().tree().isValid()) {
            applied.add(head());
        }
        pushed = head().sha();
    }

    boolean isPushed() {
        return pushed.equals(head().sha());
    }

    /** Whether the last push was invalid. */
    boolean isBlocked() {
        return !pushed.equals(active().sha());
    }

    List<Entry> commits() {
        return List.copyOf(commits);
    }

    /** The valid commits that were the head at a push. */
    List<Entry> applied() {
        return List.copyOf(applied);
    }

    Entry head() {
        return commits.getLast();
    }

    Entry active() {
        return applied.getLast();
    }

    Entry parent(Entry commit) {
        return commits.get(commit.index() - 1);
    }

    /** The values that a commit gives a fleet, which it did not have before. */
    List<String> added(Entry commit, FleetId fleet) {
        Settings before =
                commit.index() == 0 ? Settings.NONE : parent(commit).tree().settings(fleet);
        return commit.tree().settings(fleet).valuesNotIn(before);
    }

    /** Those of {@link #added} that no earlier commit gave the fleet. */
    List<String> introduced(Entry commit, FleetId fleet) {
        List<Entry> earlier = commits.subList(0, commit.index());
        return added(commit, fleet).stream()
                .filter(value ->
                        earlier.stream().noneMatch(each -> each.tree().settings(fleet).has(value)))
                .toList();
    }

    /** Whether the commit changes this key of the fleet. */
    boolean changes(Entry commit, FleetId fleet, String key) {
        return commit.index() > 0
                && commit.tree()
                        .settings(fleet)
                        .keysThatDifferFrom(parent(commit).tree().settings(fleet))
                        .contains(key);
    }

    /** The commit that this one reverts, if {@code git revert} has made it. */
    Optional<Entry> revertedBy(Entry commit) {
        return Optional.ofNullable(revertedByIndex.get(commit.index()));
    }

    /** Whether staging was given this value of production no later than production. */
    boolean isShared(FleetId production, String value) {
        return applied.stream()
                .map(Entry::tree)
                .filter(tree ->
                        tree.settings(production).has(value)
                                || tree.settings(production.staging()).has(value))
                .limit(1)
                .anyMatch(tree -> tree.settings(production.staging()).has(value));
    }

    /** The head of the first valid push that had this commit. */
    Entry syncOf(Entry commit) {
        return applied.stream()
                .filter(each -> each.index() >= commit.index())
                .findFirst()
                .orElseThrow();
    }

    Entry appliedBefore(Entry commit) {
        return applied.stream().filter(each -> each.index() < commit.index()).toList().getLast();
    }

    Entry find(String prefix) {
        return commits.stream()
                .filter(each -> !prefix.isEmpty() && each.sha().startsWith(prefix))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("Git has no commit \"" + prefix + "\""));
    }

    /** The commit itself, or the base and then the fixes of a hotfix, whose ID is HASH-BASE-FIX. */
    List<Entry> sources(String revision) {
        return Stream.of(revision.split("-", -1))
                .skip(revision.contains("-") ? 1 : 0)
                .map(this::find)
                .toList();
    }

    Tree tree(String revision) {
        List<Entry> sources = sources(revision);
        Tree tree = sources.getFirst().tree();
        for (Entry fix : sources.subList(1, sources.size())) {
            tree = withHotfix(tree, fix);
        }
        return tree;
    }

    /** With the files of the push that brought this commit. */
    Tree withHotfix(Tree base, Entry fix) {
        return base.withChangedFiles(appliedBefore(fix).tree(), syncOf(fix).tree());
    }

    /**
     * The commits that the arguments of {@code git revert} name, in the order in which it reverts
     * them.
     */
    List<Entry> named(List<String> arguments) {
        List<Entry> named = new ArrayList<>();
        for (String word : arguments) {
            int dots = word.indexOf("..");
            if (dots > 0) {
                named.addAll(
                        commits.subList(
                                        find(word.substring(0, dots)).index() + 1,
                                        find(word.substring(dots + 2)).index() + 1)
                                .reversed());
            } else if (!List.of("--no-edit", "--first-parent", "-m", "1").contains(word)) {
                named.add(find(word));
            }
        }
        return named;
    }

    /**
     * The tree after each commit of {@code git revert}; empty if Git would stop at a conflict or an
     * empty commit.
     */
    List<Tree> reverted(List<Entry> reverts) {
        List<Tree> trees = new ArrayList<>();
        try (RevWalk walk = new RevWalk(repository)) {
            ObjectId ours = walk.parseTree(ObjectId.fromString(head().sha()));
            for (Entry commit : reverts) {
                ThreeWayMerger merger = MergeStrategy.RESOLVE.newMerger(repository, true);
                merger.setBase(ObjectId.fromString(commit.sha()));
                if (!merger.merge(ours, ObjectId.fromString(parent(commit).sha()))
                        || merger.getResultTreeId().equals(ours)) {
                    return List.of();
                }
                ours = merger.getResultTreeId();
                trees.add(read(ours));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(trees);
    }

    /** Returns false, and commits nothing, if Git would stop. */
    boolean revert(List<Entry> reverts) {
        List<Tree> trees = reverted(reverts);
        for (int i = 0; i < trees.size(); i++) {
            commit(trees.get(i), "operator", "Revert \"" + reverts.get(i).subject() + '"');
            revertedByIndex.put(head().index(), reverts.get(i));
        }
        return !trees.isEmpty();
    }

    private Tree read(ObjectId tree) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (TreeWalk walk = new TreeWalk(repository)) {
            walk.addTree(tree);
            while (walk.next()) {
                files.put(
                        walk.getNameString().replace(EXTENSION, ""),
                        new String(
                                repository.open(walk.getObjectId(0)).getBytes(),
                                StandardCharsets.UTF_8));
            }
        }
        return new Tree(files);
    }

    @Override
    public void close() {
        repository.close();
    }
}
