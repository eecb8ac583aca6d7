package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.io.CommitFiles;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;

/** Reads the files of a commit from the object store. */
final class GitTree {
    private final Repository repository;
    private final String path;
    private final RepositoryLimits limits;

    /**
     * @param path of the folder that is read; empty: the root
     */
    GitTree(Repository repository, String path, RepositoryLimits limits) {
        this.repository = repository;
        this.path = path.replaceAll("^/+|/+$", "");
        this.limits = limits;
    }

    Fetch read(ObjectId id) throws IOException {
        try (ObjectReader reader = repository.newObjectReader();
                RevWalk commits = new RevWalk(reader)) {
            RevCommit commit = commits.parseCommit(id);
            Optional<ObjectId> folder = folder(reader, commit);
            if (folder.isEmpty()) {
                return new Fetch.Failed(
                        "there is no directory %s in commit %s; see gitops.path"
                                .formatted(path, id.abbreviate(7).name()));
            }
            CommitFiles files = new CommitFiles(limits);
            walk(reader, folder.get(), files);
            List<Issue> issues = files.issues();
            List<RepositoryFile> contents = new ArrayList<>();
            for (CommitFiles.Entry file : files.chosen()) {
                byte[] content =
                        reader.open(ObjectId.fromString(file.id()), Constants.OBJ_BLOB)
                                .getCachedBytes(limits.fileBytes());
                contents.add(new RepositoryFile(file.path(), content));
            }
            return contents.isEmpty() && issues.stream().noneMatch(Issue::isError)
                    ? new Fetch.Failed(
                            "commit %s has no YAML file%s: is it the right branch and directory?"
                                    .formatted(
                                            id.abbreviate(7).name(),
                                            path.isEmpty() ? "" : " below " + path))
                    : new Fetch.Content(describe(commit), contents, issues);
        }
    }

    boolean contains(String file) {
        return isRoot() || file.startsWith(path + "/");
    }

    boolean isRoot() {
        return path.isEmpty();
    }

    Optional<ObjectId> folder(ObjectReader reader, RevCommit commit) throws IOException {
        if (path.isEmpty()) {
            return Optional.of(commit.getTree());
        }
        try (TreeWalk found = TreeWalk.forPath(reader, path, commit.getTree())) {
            return found != null && found.getFileMode(0).equals(FileMode.TREE)
                    ? Optional.of(found.getObjectId(0))
                    : Optional.empty();
        }
    }

    private static void walk(ObjectReader reader, ObjectId folder, CommitFiles files)
            throws IOException {
        try (TreeWalk walk = new TreeWalk(reader)) {
            walk.addTree(folder);
            while (files.visit() && walk.next()) {
                String path = walk.getPathString();
                FileMode mode = walk.getFileMode(0);
                boolean isFolder = mode.equals(FileMode.TREE) || mode.equals(FileMode.GITLINK);
                if (!isFolder && CommitFiles.counts(path)) {
                    add(reader, path, mode, walk.getObjectId(0), files);
                } else if (!isFolder) {
                    files.addIgnored(path);
                } else if (files.enters(path, walk.getDepth() + 1)) {
                    if (mode.equals(FileMode.TREE)) {
                        walk.enterSubtree();
                    } else {
                        files.addNotRegular(path);
                    }
                }
            }
        }
    }

    private static void add(
            ObjectReader reader, String path, FileMode mode, ObjectId id, CommitFiles files)
            throws IOException {
        if (mode.equals(FileMode.REGULAR_FILE) || mode.equals(FileMode.EXECUTABLE_FILE)) {
            long size = reader.getObjectSize(id, Constants.OBJ_BLOB);
            files.add(new CommitFiles.Entry(path, id.name(), size));
        } else {
            files.addNotRegular(path);
        }
    }

    static Commit describe(RevCommit commit) {
        PersonIdent author = commit.getAuthorIdent();
        return new Commit(
                commit.name(),
                author == null ? "" : author.getName(),
                GitAuthors.of(commit),
                commit.getFullMessage().strip(),
                commit.getCommitterIdent().getWhenAsInstant());
    }
}
