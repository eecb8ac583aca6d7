package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import java.util.List;
import java.util.Optional;

/** The action that a sync takes after reading the repository. */
sealed interface SyncDecision {
    /** Make this snapshot the active one. */
    record Apply(Snapshot snapshot, List<RepositoryFile> files, List<Issue> warnings)
            implements SyncDecision {}

    /**
     * Keep the active one, tell the issues.
     *
     * @param files empty if their validation did not end
     */
    record Reject(String revision, List<Issue> issues, List<RepositoryFile> files)
            implements SyncDecision {}

    /** Nothing new. */
    record Keep(String revision) implements SyncDecision {}

    /** The source is not readable. */
    record Report(String message) implements SyncDecision {}

    /**
     * Decides.
     *
     * @param handled the revision that was applied or rejected last
     * @param cache files that need not be read again
     */
    static SyncDecision decide(
            Fetch fetch, Optional<String> handled, TimeBudget budget, ParsedFileCache cache) {
        return switch (fetch) {
            case Fetch.Failed(String message) -> new Report(message);
            case Fetch.Unchanged(String revision) -> new Keep(revision);
            case Fetch.Content content
                    when handled.filter(content.revision()::equals).isPresent() ->
                    new Keep(content.revision());
            case Fetch.Content content -> validate(content, budget, cache);
        };
    }

    private static SyncDecision validate(
            Fetch.Content content, TimeBudget budget, ParsedFileCache cache) {
        SnapshotValidator.Result result =
                SnapshotValidator.validate(
                        content.revision(),
                        content.issues(),
                        RepositoryParser.parse(
                                SnapshotValidator.isTooMuch(content.issues())
                                        ? List.of()
                                        : content.files(),
                                budget,
                                cache),
                        budget,
                        Optional.empty());
        return result.snapshot().isPresent()
                ? new Apply(result.snapshot().get(), content.files(), result.issues())
                : new Reject(content.revision(), result.issues(), content.files());
    }
}
