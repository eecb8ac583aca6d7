package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.LineEdit;
import dev.myriarch.lib.base.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;

/** Lists the commits of the branch itself, from the objects that the clone already has. */
final class GitFirstParents {
    private static final int MAX_COMMITS = 1_000;

    /** Changed files and directories of one commit. */
    private static final int MAX_PATHS = 1_000;

    private static final int MAX_PATH_BYTES = 1_000;

    /** The files of one commit whose lines are compared. */
    private static final int MAX_COMPARED_FILES = 20;

    private GitFirstParents() {}

    /** See {@link GitSource#commits}. */
    static Optional<List<Commit>> between(
            Repository repository, GitTree tree, Optional<String> base, String revision)
            throws IOException {
        List<Commit> commits = new ArrayList<>();
        try (ObjectReader reader = repository.newObjectReader()) {
            Optional<RevCommit> next = parse(reader, ObjectId.fromString(revision));
            for (int count = 0; next.isPresent() && count < MAX_COMMITS; count++) {
                RevCommit commit = next.get();
                Optional<RevCommit> asBase =
                        Arrays.stream(commit.getParents())
                                .filter(parent -> base.equals(Optional.of(parent.name())))
                                .findFirst();
                next =
                        commit.getParentCount() == 0
                                ? Optional.empty()
                                : parse(reader, asBase.orElse(commit.getParent(0)));
                if (next.isEmpty()
                        || !tree.folder(reader, commit).equals(tree.folder(reader, next.get()))) {
                    commits.add(GitTree.describe(commit));
                }
                if (base.isPresent() ? asBase.isPresent() : commit.getParentCount() == 0) {
                    return Optional.of(commits.reversed());
                }
            }
        }
        return Optional.empty();
    }

    /** See {@link GitSource#diff}. Compares with the parent that {@link #between} follows. */
    static Optional<CommitChange.Diff> diff(
            Repository repository, GitTree tree, Optional<String> base, String sha)
            throws IOException {
        try (ObjectReader reader = repository.newObjectReader();
                TreeWalk walk = new TreeWalk(reader)) {
            Optional<RevCommit> commit = parse(reader, ObjectId.fromString(sha));
            if (commit.isEmpty() || commit.get().getParentCount() == 0) {
                return Optional.empty();
            }
            List<String> parents =
                    Arrays.stream(commit.get().getParents()).map(RevCommit::name).toList();
            int index = Math.max(0, parents.indexOf(base.orElse("")));
            Optional<RevCommit> parent = parse(reader, commit.get().getParent(index));
            if (parent.isEmpty()) {
                return Optional.empty();
            }
            walk.reset(parent.get().getTree(), commit.get().getTree());
            walk.setFilter(TreeFilter.ANY_DIFF);
            return changedFiles(walk, tree, parents.size() > 1 ? index + 1 : 0);
        }
    }

    private static Optional<CommitChange.Diff> changedFiles(
            TreeWalk walk, GitTree tree, int mainline) throws IOException {
        Set<String> files = new HashSet<>();
        Map<String, List<LineEdit>> edits = new HashMap<>();
        StringBuilder before = new StringBuilder();
        StringBuilder after = new StringBuilder();
        for (int count = 0; walk.next(); count++) {
            if (count == MAX_PATHS || walk.getPathLength() > MAX_PATH_BYTES) {
                return Optional.empty();
            }
            if (walk.isSubtree()) {
                walk.enterSubtree();
            } else {
                String file = walk.getPathString();
                files.add(file);
                if (files.size() <= MAX_COMPARED_FILES) {
                    GitLineEdits.of(walk).ifPresent(each -> edits.put(file, each));
                }
                before.append(file).append('\0').append(walk.getObjectId(0).name());
                after.append(file).append('\0').append(walk.getObjectId(1).name());
            }
        }
        return Optional.of(
                new CommitChange.Diff(
                        mainline,
                        files,
                        !files.stream().allMatch(tree::contains),
                        hash(before),
                        hash(after),
                        edits));
    }

    private static String hash(StringBuilder text) {
        return Sha256.hex(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Reads the raw commit, because a walk hides the parents at the end of a shallow history. */
    private static Optional<RevCommit> parse(ObjectReader reader, ObjectId id) throws IOException {
        return reader.has(id)
                ? Optional.of(
                        RevCommit.parse(reader.open(id, Constants.OBJ_COMMIT).getCachedBytes()))
                : Optional.empty();
    }
}
