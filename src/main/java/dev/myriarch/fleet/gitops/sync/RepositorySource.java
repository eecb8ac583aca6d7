package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.SamplePaths;
import java.util.List;
import java.util.Optional;

/** Where the repository comes from. Confined to the thread that syncs. */
public interface RepositorySource {
    /** Such as {@code dir:/etc/fleet}; without credentials. */
    String description();

    /**
     * Looks at the repository.
     *
     * @param known the revision that the caller has dealt with; it is not read again
     * @param since the revision after which it matters who wrote something
     */
    Fetch fetch(Optional<String> known, Optional<String> since);

    /** Looks at the repository, counting authors from the known revision. */
    default Fetch fetch(Optional<String> known) {
        return fetch(known, known);
    }

    /**
     * Reads another branch, for somebody who wants to know what it would do. Unlike {@link #fetch}
     * this may be called from any thread.
     */
    default Fetch fetchBranch(String branch) {
        return new Fetch.Failed(
                "this server's repository is a directory and has no branches; send files instead");
    }

    /**
     * The commits that changed the files between two revisions, the oldest first. A merge stands
     * for the commits that it brings. Absent if the fetched history does not reach back that far,
     * as after a force push.
     *
     * @param base empty for the beginning of the history
     */
    default Optional<List<Commit>> commits(Optional<String> base, String revision) {
        return Optional.empty();
    }

    /** The files that one of {@link #commits} changes; empty if they are not known, or too many. */
    default Optional<CommitChange.Diff> diff(Optional<String> base, String commit) {
        return Optional.empty();
    }

    /** Reads one of {@link #commits}. */
    default Fetch read(String commit) {
        return new Fetch.Failed("the repository has no history");
    }

    /** What a look gave. */
    sealed interface Fetch {
        /** The revision is the known one. */
        record Unchanged(String revision) implements Fetch {}

        /**
         * A revision.
         *
         * @param files the YAML files that count, sorted by path; teams' test data is dropped
         * @param issues what is wrong with files as files
         */
        record Content(Commit commit, List<RepositoryFile> files, List<Issue> issues)
                implements Fetch {
            public Content {
                files = files.stream().filter(file -> !SamplePaths.isTestData(file)).toList();
                issues = List.copyOf(issues);
            }

            public String revision() {
                return commit.sha();
            }
        }

        /** The repository cannot be read; the message says why, without credentials. */
        record Failed(String message) implements Fetch {}
    }
}
