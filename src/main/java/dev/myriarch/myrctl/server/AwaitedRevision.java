package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commit that {@code myrctl wait} waits for. The server may have synced only a later one. */
record AwaitedRevision(RestClient server, String prefix) {
    private static final int MIN_DIGITS = 4;

    /** Whether the revision is this commit or contains it. */
    boolean isIn(String revision) {
        if (revision.isEmpty() || revision.startsWith(prefix)) {
            return revision.startsWith(prefix);
        }
        try {
            return server.get(
                            Operation.GET_COMMIT,
                            Map.of("sha", revision),
                            List.of(new RestClient.Parameter("contains", prefix)))
                    .at("contains")
                    .equals(Value.of(true));
        } catch (RemoteException e) {
            if (e.kind() == RemoteException.Kind.UNREACHABLE) {
                throw e;
            }
            // An older server lacks the route or the parameter; only the commit itself counts
            // there.
            return false;
        }
    }

    /**
     * Why the server has not applied the commit, if it has rejected it or holds it back.
     *
     * @param status the API's {@code GitOpsStatus}
     */
    Optional<String> rejection(Value status) {
        boolean isRejected =
                ResponseFields.text(status, "state").equals("error")
                        && isIn(ResponseFields.text(status, "latestCommit.sha"))
                        && !isIn(ResponseFields.text(status, "appliedCommit.sha"));
        return isRejected
                ? Optional.of(
                        "revision %s is not applied: %s"
                                .formatted(prefix, reason(status) + blocker(status)))
                : Optional.empty();
    }

    /** Whose file is invalid, for a caller who is not shown its errors. */
    private String blocker(Value status) {
        if (ResponseFields.list(status, "issues").stream()
                .noneMatch(each ->
                        ResponseFields.text(each, "severity").equals("error")
                                && ResponseFields.text(each, "file").isEmpty())) {
            return "";
        }
        return find(
                        Operation.GET_COMMIT,
                        Map.of("sha", ResponseFields.text(status, "latestCommit.sha")),
                        List.of())
                .filter(each -> !ResponseFields.list(each, "commit.blockedBy.files").isEmpty())
                .map(each -> "; " + ResponseFields.text(each, "commit.blockedBy.text"))
                .orElse("");
    }

    /** Why the repository cannot be read, or else the first error of its latest revision. */
    private static String reason(Value status) {
        String message = ResponseFields.text(status, "message");
        List<Value> errors =
                ResponseFields.list(status, "issues").stream()
                        .filter(issue -> ResponseFields.text(issue, "severity").equals("error"))
                        .toList();
        if (!message.isEmpty() || errors.isEmpty()) {
            return message;
        }
        Value first = errors.getFirst();
        String file = ResponseFields.text(first, "file");
        long line = ResponseFields.number(first, "line");
        return (file.isEmpty() ? "" : file + (line > 0 ? ":" + line : "") + ": ")
                + ResponseFields.text(first, "message")
                + (errors.size() > 1 ? " (first of %d errors)".formatted(errors.size()) : "");
    }

    /**
     * Asks the fleet's history. A prefix that the server would reject is first completed from the
     * applied revision.
     */
    AwaitedDelivery delivery(String fleet, List<String> awaited) {
        String hash = prefix.length() < MIN_DIGITS ? completed() : prefix;
        Value lookup =
                find(
                                Operation.GET_FLEET_HISTORY,
                                Map.of("name", fleet),
                                List.of(new RestClient.Parameter("revision", hash)))
                        .map(history -> history.at("lookup"))
                        .orElseGet(() ->
                                CommitDetailLookup.of(
                                        find(Operation.GET_COMMIT, Map.of("sha", hash), List.of()),
                                        fleet,
                                        id -> RolloutResolver.find(server, id),
                                        () -> latestRollout(fleet)));
        return new AwaitedDelivery(fleet, prefix, lookup, awaited);
    }

    /** A restart or revert names a revision too, but does not bring its commits. */
    private Optional<Value> latestRollout(String fleet) {
        return RolloutResolver.newest(server, fleet, new RestClient.Parameter("kind", "config"))
                .filter(each ->
                        ResponseFields.text(each, "origin").equals("gitops")
                                ? isIn(ResponseFields.text(each, "toRef"))
                                : ResponseFields.text(each, "toRef").startsWith(prefix));
    }

    private String completed() {
        String applied =
                ResponseFields.text(
                        server.get(Operation.GET_GIT_OPS_STATUS, Map.of(), List.of()),
                        "appliedCommit.sha");
        return !prefix.isEmpty() && applied.startsWith(prefix) ? applied : prefix;
    }

    private Optional<Value> find(
            Operation operation, Map<String, String> path, List<RestClient.Parameter> query) {
        try {
            return Optional.of(server.get(operation, path, query));
        } catch (RemoteException e) {
            if (e.kind() != RemoteException.Kind.REFUSED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Optional<String> rejection() {
        try {
            return rejection(server.get(Operation.GET_GIT_OPS_STATUS, Map.of(), List.of()));
        } catch (RemoteException e) {
            if (e.kind() == RemoteException.Kind.UNREACHABLE) {
                throw e;
            }
            // It only explains the wait, so a caller who may not read the status waits anyway.
            return Optional.empty();
        }
    }
}
