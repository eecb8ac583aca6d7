package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.platform.cluster.TimeLimiter;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lets foreign files be read and worked on for a limited time, and turns whatever they do to this
 * program into a decision. Confined to one thread.
 */
final class RevisionCheck {
    private static final String TOO_MANY =
            "%s did not start because earlier attempts are still running; restart this replica";

    private final InstantSource clock;
    private final Duration budget;

    /** A source is not for two threads, so a read that hangs keeps the next one from beginning. */
    private final TimeLimiter reading = new TimeLimiter("gitops-read", 1);

    private final ParsedFileCache cache;
    private final TimeLimiter checking = new TimeLimiter("gitops-check", 3);
    private final TimeLimiter following = new TimeLimiter("gitops-follow", 3);

    RevisionCheck(InstantSource clock, Duration budget, ParsedFileCache cache) {
        this.cache = cache;
        this.clock = clock;
        this.budget = budget;
    }

    /**
     * @param found is told of a new revision before it is checked
     */
    SyncDecision decide(Supplier<Fetch> fetch, Optional<String> handled, Consumer<Commit> found)
            throws InterruptedException {
        return switch (reading.await(fetch, budget)) {
            case TimeLimiter.Result.Done(Fetch.Content content)
                    when !handled.equals(Optional.of(content.revision())) -> {
                found.accept(content.commit());
                yield check(content);
            }
            case TimeLimiter.Result.Done(Fetch other) ->
                    SyncDecision.decide(other, handled, TimeBudget.UNLIMITED, cache);
            case TimeLimiter.Result.Crashed(Throwable cause) -> {
                reading.report(cause);
                yield new SyncDecision.Report(ended("reading the repository", cause));
            }
            case TimeLimiter.Result.Overdue() ->
                    new SyncDecision.Report(overdue("reading the repository", budget));
            case TimeLimiter.Result.Refused() ->
                    new SyncDecision.Report(TOO_MANY.formatted("reading the repository"));
        };
    }

    /** A revision that was given up is not tried again: each try may cost a processor. */
    private SyncDecision check(Fetch.Content content) throws InterruptedException {
        Instant end = clock.instant().plus(budget);
        // The check looks at the time itself, and then can say where it was.
        Duration limit = budget.plus(budget.dividedBy(4));
        String name = "validating this revision";
        return switch (checking.await(
                () ->
                        SyncDecision.decide(
                                content,
                                Optional.empty(),
                                () -> clock.instant().isAfter(end),
                                cache),
                limit)) {
            case TimeLimiter.Result.Done(SyncDecision decision) -> decision;
            case TimeLimiter.Result.Crashed(Throwable cause) -> {
                checking.report(cause);
                yield reject(content, IssueCode.SYNC_FAILED, ended(name, cause));
            }
            case TimeLimiter.Result.Overdue() ->
                    reject(content, IssueCode.TIME_BUDGET_EXCEEDED, overdue(name, limit));
            case TimeLimiter.Result.Refused() ->
                    reject(content, IssueCode.TIME_BUDGET_EXCEEDED, TOO_MANY.formatted(name));
        };
    }

    private static SyncDecision reject(Fetch.Content content, IssueCode code, String message) {
        Issue issue = Issue.error(code, "", message);
        return new SyncDecision.Reject(content.revision(), List.of(issue), List.of());
    }

    /** What each commit of a valid revision changes; empty if that is not found in time. */
    List<CommitChange> changes(
            RepositorySource source,
            Snapshot active,
            Snapshot candidate,
            AgentMoves moves,
            FleetLosses agents)
            throws InterruptedException {
        return attribute(time ->
                new CommitAttribution(active, moves, agents, time)
                        .upTo(
                                new CommitAttribution.Tree(candidate, Map.of()),
                                source,
                                sha -> read(source, sha, time)));
    }

    /** The same for an invalid revision, which is not rendered for any agent. */
    List<CommitChange> changes(
            RepositorySource source, Snapshot active, SyncDecision.Reject rejected)
            throws InterruptedException {
        if (rejected.files().isEmpty() || !isWhole(rejected.issues())) {
            return List.of();
        }
        return attribute(time ->
                parse(rejected.revision(), rejected.files(), time)
                        .map(tree ->
                                new CommitAttribution(
                                                active,
                                                AgentMoves.NONE,
                                                _ -> FleetLosses.Losses.NONE,
                                                time)
                                        .upTo(tree, source, sha -> read(source, sha, time)))
                        .orElse(List.of()));
    }

    private List<CommitChange> attribute(Function<TimeBudget, List<CommitChange>> work)
            throws InterruptedException {
        Instant end = clock.instant().plus(budget.dividedBy(2));
        TimeLimiter.Result<List<CommitChange>> result =
                reading.await(() -> work.apply(() -> clock.instant().isAfter(end)), budget);
        if (result instanceof TimeLimiter.Result.Crashed(Throwable cause)) {
            reading.report(cause);
        }
        return result instanceof TimeLimiter.Result.Done(List<CommitChange> changes)
                ? changes
                : List.of();
    }

    private Optional<CommitAttribution.Tree> read(
            RepositorySource source, String sha, TimeBudget time) {
        return !time.isExceeded()
                        && source.read(sha) instanceof Fetch.Content content
                        && isWhole(content.issues())
                ? parse(sha, content.files(), time)
                : Optional.empty();
    }

    private Optional<CommitAttribution.Tree> parse(
            String sha, List<RepositoryFile> files, TimeBudget time) {
        return Optional.of(RepositoryParser.parse(files, time, cache))
                .filter(parsed -> isWhole(parsed.issues()))
                .map(parsed -> CommitAttribution.Tree.of(sha, files, parsed));
    }

    /** Whether no limit has ended the reading. */
    private static boolean isWhole(List<Issue> issues) {
        return !SnapshotValidator.isTooMuch(issues)
                && issues.stream()
                        .noneMatch(issue ->
                                issue.is(IssueCode.TIME_BUDGET_EXCEEDED)
                                        || issue.is(IssueCode.REPOSITORY_TOO_COMPLEX));
    }

    /**
     * Does what follows an applied revision.
     *
     * @throws MyriarchException when it does not end
     */
    void follow(Runnable follower, Duration limit) throws InterruptedException {
        TimeLimiter.Result<Boolean> result =
                following.await(
                        () -> {
                            follower.run();
                            return true;
                        },
                        limit);
        switch (result) {
            case TimeLimiter.Result.Done(Boolean _) -> {}
            case TimeLimiter.Result.Crashed(RuntimeException cause) -> throw cause;
            case TimeLimiter.Result.Crashed(Error cause) -> throw cause;
            case TimeLimiter.Result.Crashed(Throwable cause) ->
                    throw new IllegalStateException(cause);
            case TimeLimiter.Result.Overdue() ->
                    throw late(overdue("evaluating the agents", limit));
            case TimeLimiter.Result.Refused() ->
                    throw late(TOO_MANY.formatted("evaluating the agents"));
        }
    }

    private static MyriarchException late(String message) {
        return new MyriarchException(ErrorCode.UNAVAILABLE, message);
    }

    /** Without the text of the exception, which may hold anything. */
    static String ended(String work, Throwable failure) {
        return failure instanceof MyriarchException known
                ? "%s failed: %s".formatted(work, known.getMessage())
                : "%s failed with %s; see the leader's log"
                        .formatted(work, failure.getClass().getSimpleName());
    }

    private static String overdue(String work, Duration limit) {
        return "%s timed out after %d seconds; see the leader's log"
                .formatted(work, Math.max(1, limit.toSeconds()));
    }
}
