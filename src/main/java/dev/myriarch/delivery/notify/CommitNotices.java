package dev.myriarch.delivery.notify;

import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Adds a rollout's own commits to its notification. */
public final class CommitNotices {
    private static final int MAX_COMMITS = 3;
    private static final int MAX_SUBJECT_LENGTH = 72;

    /** Leaves room for the rest of a title. */
    private static final int MAX_HEADLINE_LENGTH = 50;

    private CommitNotices() {}

    /** Names the commits in a title after the newest one; empty if that has no subject. */
    static Optional<String> headline(List<FleetCommit> commits) {
        return commits.stream()
                .findFirst()
                .filter(FleetCommit::hasTitle)
                .map(FleetCommit::subject)
                .filter(each -> !each.isEmpty())
                .map(subject ->
                        '"'
                                + Ellipsis.inMiddle(subject, MAX_HEADLINE_LENGTH)
                                + '"'
                                + (commits.size() > 1
                                        ? " and %d more".formatted(commits.size() - 1)
                                        : ""));
    }

    /**
     * @param commits the newest first
     */
    public static Notification withCommits(Notification notice, List<FleetCommit> commits) {
        if (commits.isEmpty()) {
            return notice;
        }
        String named =
                commits.stream()
                        .limit(MAX_COMMITS)
                        .map(each ->
                                (ShortRevision.compact(each.sha())
                                                + " "
                                                + Ellipsis.inMiddle(
                                                        each.subject(), MAX_SUBJECT_LENGTH))
                                        .strip())
                        .collect(Collectors.joining("; "));
        int others = commits.size() - MAX_COMMITS;
        String authors =
                commits.stream()
                        .map(FleetCommit::author)
                        .filter(author -> !author.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", "));
        Notification listed =
                notice.withFact(
                        "Commits", others > 0 ? "%s; and %d more".formatted(named, others) : named);
        return authors.isEmpty() ? listed : listed.withFact("Authors", authors);
    }
}
