package dev.myriarch.fleet.gitops.git;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;

/**
 * Reads a JGit repository with the classes that {@link GitSource} uses, without a fetch or a clone.
 */
public final class InProcessGitSource implements RepositorySource {
    private final Repository repository;
    private final GitTree tree;
    private final Supplier<String> head;

    public InProcessGitSource(Repository repository, Supplier<String> head) {
        this.repository = repository;
        this.tree = new GitTree(repository, "", RepositoryLimits.DEFAULT);
        this.head = head;
    }

    /** An empty repository that ignores the Git configuration of the machine. */
    public static Repository newRepository() {
        GitLibrary.prepare();
        return new InMemoryRepository(new DfsRepositoryDescription());
    }

    @Override
    public String description() {
        return "https://git.test/fleets.git";
    }

    @Override
    public Fetch fetch(Optional<String> known, Optional<String> since) {
        String newest = head.get();
        if (known.equals(Optional.of(newest))) {
            return new Fetch.Unchanged(newest);
        }
        Fetch.Content content = (Fetch.Content) read(newest);
        if (since.isEmpty() || since.get().equals(newest)) {
            return content;
        }
        try {
            var history =
                    new GitHistory(
                            repository,
                            tree,
                            ObjectId.fromString(since.get()),
                            ObjectId.fromString(newest));
            return new Fetch.Content(history.describe(), content.files(), content.issues());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<List<Commit>> commits(Optional<String> base, String revision) {
        try {
            return GitFirstParents.between(repository, tree, base, revision);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<CommitChange.Diff> diff(Optional<String> base, String commit) {
        try {
            return GitFirstParents.diff(repository, tree, base, commit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Fetch read(String commit) {
        try {
            return tree.read(ObjectId.fromString(commit));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
