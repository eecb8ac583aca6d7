package dev.myriarch.delivery.edit;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates files for their author, which is stricter than the server is with a revision. */
public final class AuthorValidation {
    /**
     * Ends a check that would keep a build host busy for ever; honest repositories take seconds.
     */
    private static final Duration BUDGET = Duration.ofMinutes(5);

    /**
     * No collector starts with these. They are warnings on the server, which has accepted them
     * before.
     */
    private static final Set<String> FATAL =
            Set.of(IssueCode.EXTENSION_NOT_STARTED.text(), IssueCode.ROUTE_WITHOUT_PIPELINE.text());

    private AuthorValidation() {}

    /**
     * The server's checks. {@link #judge} gives the issues the severity that an author sees.
     *
     * @param components what the collectors of samples contain that do not say so themselves
     */
    public static SnapshotValidator.Result validate(
            Content content, Optional<ComponentSet> components) {
        InstantSource clock = InstantSource.system();
        Instant deadline = clock.instant().plus(BUDGET);
        return SnapshotValidator.validate(
                content.revision(),
                content.files(),
                content.issues(),
                () -> clock.instant().isAfter(deadline),
                components);
    }

    public static List<Issue> judge(List<Issue> issues) {
        return issues.stream()
                .map(issue ->
                        FATAL.contains(issue.code()) && !issue.isDerived()
                                ? issue.with(Issue.Severity.ERROR)
                                : issue)
                .toList();
    }
}
