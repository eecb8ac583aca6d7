package dev.myriarch.delivery.notify;

import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.List;
import java.util.stream.Collectors;

/** Adds a rollout's own commits to its notification. */
public final class CommitNotices {
    private static final int MAX_COMMITS = 3;
    private static final int MAX_SUBJECT_LENGTH = 72;

    private CommitNotices() {}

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
