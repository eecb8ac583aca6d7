package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The commit that {@code myrctl wait} waits for. The server may have synced only a later one. */
record AwaitedRevision(RestClient server, String prefix) {
    private static final Set<String> UNDELIVERED =
            Set.of("waiting", "config_error", "config_failed");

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
                ? Optional.of("revision %s is not applied: %s".formatted(prefix, reason(status)))
                : Optional.empty();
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

    /** Where the delivery of the commit to a fleet stands. */
    sealed interface Delivery {
        /**
         * The rollout that decides the wait. It is a completed one only when all have completed.
         */
        record Found(Value rollout) implements Delivery {}

        record Missing(String reason) implements Delivery {}

        record NotPromoted(AwaitedPromotion promotion) implements Delivery {}
    }

    Delivery delivery(String fleet, List<String> awaited) {
        Optional<AwaitedPromotion> promotion =
                AwaitedPromotion.ofFleet(server, fleet)
                        .flatMap(each -> AwaitedPromotion.in(each, this::isIn));
        if (promotion.isPresent()) {
            return new Delivery.NotPromoted(promotion.get());
        }
        Optional<Value> rollout = rollout(fleet, awaited);
        if (rollout.filter(each -> ResponseFields.text(each, "status").equals("completed"))
                .isPresent()) {
            Optional<String> deferred = deferredProgram(fleet);
            if (deferred.isPresent()) {
                return new Delivery.Missing(deferred.get());
            }
            // A program's rollout may have been created between the two requests.
            rollout = rollout(fleet, awaited);
        }
        if (rollout.isPresent()) {
            return new Delivery.Found(rollout.get());
        }
        return new Delivery.Missing(
                rejection().orElse("%s has no rollout of revision %s".formatted(fleet, prefix)));
    }

    private Optional<String> rejection() {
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

    /**
     * A supervisor or updater that Git names and hosts accept, but whose rollout does not exist
     * yet, as while the server downloads it or the collector's version is rolling out.
     */
    private Optional<String> deferredProgram(String fleet) {
        return RolloutResolver.PROGRAMS.stream()
                .flatMap(program -> lacking(fleet, program).stream())
                .filter(status -> !hasRollout(fleet, status))
                .map(status -> {
                    String detail = ResponseFields.text(status, "detail");
                    return "%s has no rollout of %s %s yet%s"
                            .formatted(
                                    fleet,
                                    ResponseFields.text(status, "name"),
                                    ResponseFields.text(status, "desired"),
                                    detail.isEmpty() ? "" : ": " + OutputText.plain(detail));
                })
                .findFirst();
    }

    /** The program's status on one host that accepts it and lacks the fleet's version. */
    private Optional<Value> lacking(String fleet, String program) {
        List<RestClient.Parameter> query =
                List.of(
                        new RestClient.Parameter("fleet", fleet),
                        new RestClient.Parameter(
                                "q", "outdated=%1$s allows=%1$s".formatted(program)),
                        new RestClient.Parameter("limit", "1"));
        try {
            return ResponseFields.list(server.get(Operation.LIST_HOSTS, Map.of(), query), "items")
                    .stream()
                    .flatMap(host -> ResponseFields.list(host, "packages").stream())
                    .filter(status -> ResponseFields.text(status, "name").equals(program))
                    .findFirst();
        } catch (RemoteException e) {
            if (e.kind() != RemoteException.Kind.REFUSED) {
                throw e;
            }
            // The server of an earlier release has neither the route nor such rollouts.
            return Optional.empty();
        }
    }

    private boolean hasRollout(String fleet, Value status) {
        return RolloutResolver.newestOfPackage(server, fleet, ResponseFields.text(status, "name"))
                .filter(each ->
                        ResponseFields.text(each, "toRef")
                                .equals(ResponseFields.text(status, "desired")))
                .filter(each -> !ResponseFields.text(each, "status").equals("superseded"))
                .isPresent();
    }

    /**
     * A collector upgrade counts only alone: released pipelines do not wait for one that comes with
     * a configuration, and it can take days.
     */
    private Optional<Value> rollout(String fleet, List<String> awaited) {
        return RolloutResolver.newestFromGit(server, fleet).stream()
                .filter(this::isDeliveredBy)
                .min(
                        Comparator.comparingInt(
                                each -> rank(ResponseFields.text(each, "status"), awaited)))
                .or(() ->
                        RolloutResolver.newestOfCollectorVersions(server, fleet)
                                .filter(this::isDeliveredBy)
                                .filter(_ -> !holdsConfiguration(fleet)));
    }

    /** Whether the commit may have a configuration change that has no rollout yet. */
    private boolean holdsConfiguration(String fleet) {
        Value detail = server.get(Operation.GET_FLEET, Map.of("name", fleet), List.of());
        return !ResponseFields.text(detail, "status.pin.revision").isEmpty()
                || ResponseFields.list(detail, "status.agents.syncStates").stream()
                        .filter(each -> ResponseFields.number(each, "count") > 0)
                        .anyMatch(each -> UNDELIVERED.contains(ResponseFields.text(each, "value")));
    }

    private static int rank(String status, List<String> awaited) {
        if (status.equals("completed")) {
            return 3;
        }
        if (RolloutWatch.OVER.contains(status)) {
            return 0;
        }
        return awaited.contains(status) ? 1 : 2;
    }

    /** A restart or revert names a revision too, but does not bring its commits. */
    private boolean isDeliveredBy(Value rollout) {
        boolean isOfVersion =
                ResponseFields.text(rollout, "kind").equals("version")
                        || !ResponseFields.text(rollout, "hostPackage").isEmpty();
        String revision = ResponseFields.text(rollout, isOfVersion ? "gitCommit" : "toRef");
        return ResponseFields.text(rollout, "origin").equals("gitops")
                ? isIn(revision)
                : revision.startsWith(prefix);
    }
}
