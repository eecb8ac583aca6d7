package dev.myriarch.app.scenario;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads rollouts and acts on them through the API, as an operator does. */
record RolloutApiClient(ApiClient api) {
    private static final Duration SOON = Duration.ofMinutes(2);

    /** The newest rollout of a fleet, whole. */
    Optional<Value> latest(String fleet) {
        Value page = api.get("/rollouts?limit=1&fleet=" + fleet);
        return Optional.of(ApiClient.text(page, "items.0.id"))
                .filter(id -> !id.isEmpty())
                .map(id -> api.get("/rollouts/" + id));
    }

    /** How many rollouts a fleet has had. */
    int count(String fleet) {
        return items(api.get("/rollouts?fleet=" + fleet)).size();
    }

    /** The newest rollout of a fleet, as soon as it has this status. */
    Value await(String fleet, String status) {
        return await(
                fleet,
                "the rollout of %s is %s".formatted(fleet, status),
                each -> ApiClient.text(each, "status").equals(status));
    }

    /** The same as soon as one of its targets has this status. */
    Value awaitTarget(String fleet, String status) {
        return await(
                fleet,
                "a host of %s is %s".formatted(fleet, status),
                each -> targets(each).containsValue(status));
    }

    /**
     * The same as soon as a host is in its bake time, or more than {@code succeededBefore} are past
     * it. A busy leader may first see a host after that time, and never show it as verifying.
     */
    Value awaitApplied(String fleet, int succeededBefore) {
        return await(
                fleet,
                "another host of %s has applied the change".formatted(fleet),
                each -> count(each, "verifying") + count(each, "succeeded") > succeededBefore);
    }

    private Value await(String fleet, String what, Predicate<Value> condition) {
        return Await.present(
                () ->
                        what
                                + "; there is "
                                + latest(fleet).map(each -> List.of(each, targetList(each))),
                SOON,
                () -> latest(fleet).filter(condition));
    }

    /** How many targets have a status, such as {@code failed}. */
    static int count(Value rollout, String status) {
        return ApiClient.at(rollout, "counts." + status).orElseThrow()
                        instanceof Value.Int(BigInteger count)
                ? count.intValueExact()
                : -1;
    }

    /** The status of the target of each host. */
    Map<String, String> targets(Value rollout) {
        Map<String, String> statuses = new TreeMap<>();
        for (Value target : targetList(rollout)) {
            statuses.put(ApiClient.text(target, "hostname"), ApiClient.text(target, "status"));
        }
        return statuses;
    }

    /** The targets, those of the first wave first. */
    List<Value> targetList(Value rollout) {
        return items(api.get("/rollouts/" + id(rollout) + "/targets"));
    }

    /** The hosts of a wave. */
    List<String> hosts(Value rollout, int wave) {
        return items(api.get("/rollouts/" + id(rollout) + "/targets?wave=" + wave)).stream()
                .map(target -> ApiClient.text(target, "hostname"))
                .toList();
    }

    int act(Value rollout, String action, String body) {
        return api.post("/rollouts/" + id(rollout) + "/actions/" + action, body);
    }

    static String id(Value rollout) {
        return ApiClient.text(rollout, "id");
    }

    static List<Value> items(Value list) {
        return ApiClient.at(list, "items").orElseThrow() instanceof Value.Sequence(var items)
                ? items
                : List.of();
    }
}
