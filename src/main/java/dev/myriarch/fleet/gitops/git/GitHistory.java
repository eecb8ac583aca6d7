package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitRange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;

/**
 * Finds the commits between two revisions of a shallow clone, and those of them that changed {@code
 * gitops.path}. Without a path, every commit counts. Confined to one fetch.
 */
final class GitHistory {
    /** Merges make a history wider than the depth that is fetched. */
    private static final int MAX_LISTED_COMMITS = 1_000;

    private final Repository repository;
    private final GitTree tree;
    private final ObjectId known;
    private final ObjectId newest;

    GitHistory(Repository repository, GitTree tree, ObjectId known, ObjectId newest) {
        this.repository = repository;
        this.tree = tree;
        this.known = known;
        this.newest = newest;
    }

    /** The depth that {@link #describe} needs; 1 if the clone has enough. */
    int depth() throws IOException {
        if (!isOneCommit()) {
            return GitAuthors.MOST_COMMITS;
        }
        return tree.isRoot() || repository.getObjectDatabase().has(known) ? 1 : 2;
    }

    /** Reads the raw commit, because a walk hides the parents at the end of a shallow history. */
    boolean isOneCommit() throws IOException {
        RevCommit commit =
                RevCommit.parse(repository.open(newest, Constants.OBJ_COMMIT).getCachedBytes());
        return commit.getParentCount() == 1 && commit.getParent(0).equals(known);
    }

    /**
     * The newest revision. Its authors are unknown if the history does not reach back to the known
     * one, as after a force push.
     */
    Commit describe() throws IOException {
        try (ObjectReader reader = repository.newObjectReader();
                RevWalk walk = new RevWalk(reader)) {
            RevCommit head = walk.parseCommit(newest);
            if (isOneCommit()) {
                // A push between the two fetches can leave the known commit out.
                boolean isChange = !reader.has(known) || differ(walk, head, known);
                return revision(head, Set.of(head), isChange ? List.of(head) : List.of());
            }
            if (!reader.has(known) || !walk.isMergedInto(walk.parseCommit(known), head)) {
                return GitTree.describe(head).by("");
            }
            walk.reset();
            walk.markStart(head);
            walk.markUninteresting(walk.parseCommit(known));
            Set<RevCommit> added = new LinkedHashSet<>();
            walk.forEach(added::add);
            List<RevCommit> changes = changes(walk, head, added);
            Commit revision = revision(head, added, changes);
            return changes.stream().anyMatch(reader.getShallowCommits()::contains)
                    ? revision.by("")
                    : revision;
        }
    }

    /**
     * The latest first. A merge that leaves the branch's directory as it was brings nothing, so its
     * other parents are not followed. Any other merge counts if it differs from any parent: it may
     * discard that parent's change.
     */
    private List<RevCommit> changes(RevWalk walk, RevCommit head, Set<RevCommit> added)
            throws IOException {
        Set<RevCommit> branch = firstParents(head);
        Set<RevCommit> unvisited = new HashSet<>(added);
        List<RevCommit> changes = new ArrayList<>();
        Deque<RevCommit> queue = new ArrayDeque<>(List.of(head));
        while (!queue.isEmpty()) {
            RevCommit commit = queue.removeFirst();
            if (!unvisited.remove(commit)) {
                continue;
            }
            if (branch.contains(commit) && !differ(walk, commit, commit.getParent(0))) {
                queue.add(commit.getParent(0));
                continue;
            }
            if (isChange(walk, commit)) {
                changes.add(commit);
            }
            queue.addAll(Arrays.asList(commit.getParents()));
        }
        return changes;
    }

    /** Empty if the first parents do not lead to the known commit. */
    private Set<RevCommit> firstParents(RevCommit head) {
        Set<RevCommit> commits = new HashSet<>();
        for (RevCommit commit = head; !commit.equals(known); commit = commit.getParent(0)) {
            if (commit.getParents() == null || commit.getParentCount() == 0) {
                return Set.of();
            }
            commits.add(commit);
        }
        return Collections.unmodifiableSet(commits);
    }

    private boolean isChange(RevWalk walk, RevCommit commit) throws IOException {
        for (RevCommit parent : commit.getParents()) {
            if (differ(walk, commit, parent)) {
                return true;
            }
        }
        return commit.getParentCount() == 0;
    }

    private boolean differ(RevWalk walk, RevCommit commit, ObjectId other) throws IOException {
        ObjectReader reader = walk.getObjectReader();
        return tree.isRoot()
                || !tree.folder(reader, commit)
                        .equals(tree.folder(reader, walk.parseCommit(other)));
    }

    private Commit revision(RevCommit head, Set<RevCommit> added, List<RevCommit> changes) {
        Optional<RevCommit> last = changes.stream().findFirst();
        Commit title = GitTree.describe(last.orElse(head));
        List<String> hashes =
                Stream.concat(changes.stream(), added.stream())
                        .distinct()
                        .limit(MAX_LISTED_COMMITS)
                        .map(RevCommit::name)
                        .toList();
        return new Commit(
                head.name(),
                title.author(),
                GitAuthors.of(changes),
                title.message(),
                title.time(),
                Optional.of(new CommitRange(known.name(), hashes, last.map(RevCommit::name))));
    }
}
