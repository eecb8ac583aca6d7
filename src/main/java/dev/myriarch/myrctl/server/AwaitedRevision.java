package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.view.Call;
import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.FleetHistoryView;
import dev.myriarch.platform.gen.view.GitOpsIssueView;
import dev.myriarch.platform.gen.view.GitOpsSyncStatusView;
import dev.myriarch.platform.gen.view.RevisionLookupView;
import dev.myriarch.platform.gen.view.RolloutView;
import dev.myriarch.platform.gen.view.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commit that {@code myrctl wait} waits for. The server may have synced only a later one. */
record AwaitedRevision(RestClient server, String prefix) {
    private static final int MIN_DIGITS = 4;
    private static final int NOT_FOUND = 404;

    /**
     * Whether the revision is this commit or contains it. The server cannot search for a short
     * prefix, or in a revision that its sync history lacks.
     */
    boolean isIn(String revision) {
        if (revision.isEmpty() || revision.startsWith(prefix) || prefix.length() < MIN_DIGITS) {
            return revision.startsWith(prefix);
        }
        return find(
                        CommitDetailView.GET_COMMIT,
                        Map.of("sha", revision),
                        List.of(new RestClient.Parameter("contains", prefix)))
                .map(commit -> commit.contains())
                .orElse(false);
    }

    /** Why the server has not applied the commit, if it has rejected it or holds it back. */
    Optional<String> rejection(GitOpsSyncStatusView status) {
        boolean isRejected =
                status.state().equals("error")
                        && isIn(status.latestCommit().sha())
                        && !isIn(status.appliedCommit().sha());
        return isRejected
                ? Optional.of(
                        "revision %s is not applied: %s"
                                .formatted(prefix, reason(status) + blocker(status)))
                : Optional.empty();
    }

    /** Whose file is invalid, for a caller who is not shown its errors. */
    private String blocker(GitOpsSyncStatusView status) {
        if (status.issues().stream()
                .noneMatch(each -> each.severity().equals("error") && each.file().isEmpty())) {
            return "";
        }
        return find(
                        CommitDetailView.GET_COMMIT,
                        Map.of("sha", status.latestCommit().sha()),
                        List.of())
                .filter(each -> !each.commit().blockedBy().files().isEmpty())
                .map(each -> "; " + each.commit().blockedBy().text())
                .orElse("");
    }

    /** Why the repository cannot be read, or else the first error of its latest revision. */
    private static String reason(GitOpsSyncStatusView status) {
        List<GitOpsIssueView> errors =
                status.issues().stream().filter(issue -> issue.severity().equals("error")).toList();
        if (!status.message().isEmpty() || errors.isEmpty()) {
            return status.message();
        }
        GitOpsIssueView first = errors.getFirst();
        String line = first.line() > 0 ? ":" + first.line() : "";
        return (first.file().isEmpty() ? "" : first.file() + line + ": ")
                + first.message()
                + (errors.size() > 1 ? " (first of %d errors)".formatted(errors.size()) : "");
    }

    /**
     * Asks the fleet's history. A prefix that the server would reject is first completed from the
     * applied revision.
     */
    AwaitedDelivery delivery(String fleet, List<String> awaited) {
        String hash = prefix.length() < MIN_DIGITS ? completed() : prefix;
        RevisionLookupView lookup =
                find(
                                FleetHistoryView.GET_FLEET_HISTORY,
                                Map.of("name", fleet),
                                List.of(new RestClient.Parameter("revision", hash)))
                        .map(history -> history.lookup())
                        .orElseGet(() ->
                                CommitDetailLookup.of(
                                        find(
                                                CommitDetailView.GET_COMMIT,
                                                Map.of("sha", hash),
                                                List.of()),
                                        fleet,
                                        id -> RolloutResolver.find(server, id),
                                        () -> latestRollout(fleet)));
        return new AwaitedDelivery(fleet, prefix, lookup, awaited);
    }

    /** A restart or revert names a revision too, but does not bring its commits. */
    private Optional<RolloutView> latestRollout(String fleet) {
        return RolloutResolver.newest(server, fleet, new RestClient.Parameter("kind", "config"))
                .filter(each ->
                        each.origin().equals("gitops")
                                ? isIn(each.toRef())
                                : each.toRef().startsWith(prefix));
    }

    private String completed() {
        String applied = server.get(GitOpsSyncStatusView.GET_GIT_OPS_STATUS).appliedCommit().sha();
        return !prefix.isEmpty() && applied.startsWith(prefix) ? applied : prefix;
    }

    private <T extends View> Optional<T> find(
            Call<T> call, Map<String, String> path, List<RestClient.Parameter> query) {
        try {
            return Optional.of(server.get(call, path, query));
        } catch (RemoteException e) {
            if (e.status() != NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Optional<String> rejection() {
        try {
            return rejection(server.get(GitOpsSyncStatusView.GET_GIT_OPS_STATUS));
        } catch (RemoteException e) {
            if (e.kind() != RemoteException.Kind.NOT_PERMITTED) {
                throw e;
            }
            // It only explains the wait, so a caller who may not read the status waits anyway.
            return Optional.empty();
        }
    }
}
