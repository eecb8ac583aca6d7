package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * State of the GitOps repository.
 *
 * @param state {@code never}, {@code ok}, {@code syncing} or {@code error}
 * @param applied the commit whose snapshot is active
 * @param latest the newest commit that was seen; differs from {@code applied} when it is invalid
 * @param syncedAt when a sync last ended
 * @param succeededAt when the newest revision was last found to be the applied one
 * @param issues problems of the latest revision, errors first
 * @param message why the source could not be read; empty when it could
 */
public record GitopsStatus(
        String state,
        Optional<Commit> applied,
        Optional<Instant> appliedAt,
        Optional<Commit> latest,
        Optional<Instant> syncedAt,
        Optional<Instant> succeededAt,
        List<Issue> issues,
        String message) {
    public GitopsStatus {
        issues = List.copyOf(issues);
    }

    /**
     * As somebody may know it who does not see all fleets: messages of commits and issues of other
     * objects tell of them. That there are errors is told all the same, because they block the
     * changes of everybody.
     *
     * @param objects keys of those that may be known
     * @param shown removes from a commit what may not be known
     */
    public GitopsStatus of(Set<String> objects, UnaryOperator<Commit> shown) {
        return new GitopsStatus(
                state,
                applied.map(shown),
                appliedAt,
                latest.map(shown),
                syncedAt,
                succeededAt,
                Stream.concat(
                                issues.stream()
                                        .filter(issue -> !objects.contains(issue.object()))
                                        .filter(issue -> issue.severity() == Issue.Severity.ERROR)
                                        .map(GitopsStatus::elsewhere)
                                        .distinct(),
                                issues.stream()
                                        .filter(issue -> objects.contains(issue.object()))
                                        .map(Issue::withoutSample))
                        .toList(),
                message);
    }

    private static Issue elsewhere(Issue hidden) {
        return new Issue(
                hidden.code(),
                Issue.Severity.ERROR,
                hidden.is(IssueCode.MOVE_APPROVAL_NEEDED)
                        ? "the revision waits until another fleet approves it"
                        : "other fleets depend on the object with this error, so no changes will be applied until it is fixed",
                "",
                0,
                0,
                "",
                "");
    }

    /** The revision that awaits confirmation. */
    public Optional<String> unconfirmed() {
        return latest.map(Commit::sha)
                .filter(_ -> issues.stream().anyMatch(GitopsStatus::asksForConfirmation));
    }

    /** The revision that awaits a confirmation or the approval of a fleet. */
    public Optional<String> held() {
        return latest.map(Commit::sha).filter(_ -> issues.stream().anyMatch(GitopsStatus::isHold));
    }

    static boolean isHold(Issue issue) {
        return asksForConfirmation(issue) || issue.is(IssueCode.MOVE_APPROVAL_NEEDED);
    }

    private static boolean asksForConfirmation(Issue issue) {
        return issue.is(IssueCode.CONFIRMATION_NEEDED);
    }

    /**
     * The status as it has to be understood at {@code now}: what says that all is well, and is
     * older than syncs can be, is an error.
     *
     * @param allowed longest time between two syncs
     */
    public GitopsStatus at(Instant now, Duration allowed) {
        boolean overdue =
                (state.equals("ok") || state.equals("syncing"))
                        && syncedAt.filter(last -> now.isAfter(last.plus(allowed))).isPresent();
        return overdue
                ? new GitopsStatus(
                        "error",
                        applied,
                        appliedAt,
                        latest,
                        syncedAt,
                        succeededAt,
                        issues,
                        "no sync has finished in %d minutes; check the leader's log"
                                .formatted(Duration.between(syncedAt.get(), now).toMinutes()))
                : this;
    }
}
