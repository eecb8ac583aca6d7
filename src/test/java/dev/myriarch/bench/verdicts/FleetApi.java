package dev.myriarch.bench.verdicts;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the agents and rollouts of a case from the server. */
record FleetApi(ApiClient api) {
    static final Duration LIMIT = Duration.ofMinutes(6);

    List<Value> agents(String fleet, String state) {
        return items("/agents?state=%s&fleet=%s".formatted(state, fleet));
    }

    List<Value> agents(String fleet) {
        return items("/agents?fleet=" + fleet);
    }

    Optional<Value> latestRollout(String fleet) {
        return items("/rollouts?limit=1&fleet=" + fleet).stream().findFirst();
    }

    Value details(Value rollout) {
        return get("/rollouts/" + id(rollout));
    }

    /** In the order in which they started; the others last. */
    List<Value> targets(Value rollout) {
        return items("/rollouts/%s/targets".formatted(id(rollout))).stream()
                .sorted(
                        Comparator.comparing((Value each) -> !hasStarted(each))
                                .thenComparing(each -> Case.text(each.at("startedAt"))))
                .toList();
    }

    static boolean hasStarted(Value target) {
        return !Case.text(target.at("startedAt")).isEmpty();
    }

    /** The first time that it paused, also if it has resumed since. */
    Optional<String> firstPause(Value rollout) {
        return items("/rollouts/%s/timeline?limit=200".formatted(id(rollout))).stream()
                .filter(each -> Case.text(each.at("type")).equals("paused"))
                .min(Comparator.comparingDouble(each -> Case.number(each.at("id"), 0)))
                .map(each -> Case.text(each.at("message")));
    }

    boolean hasResumed(Value rollout) {
        return items("/rollouts/%s/timeline?limit=200".formatted(id(rollout))).stream()
                .anyMatch(each -> Case.text(each.at("type")).equals("resumed"));
    }

    List<String> findings(Value rollout) {
        return details(rollout).at("analysis").at("findings").elementsOrEmpty().stream()
                .map(each -> Case.text(each.at("text")))
                .toList();
    }

    void resume(Value rollout) {
        api.answer(
                "/rollouts/%s/actions/resume".formatted(id(rollout)),
                "{\"reason\": \"test the canary\"}");
    }

    /** What Git declares for each agent, by its ID. */
    Value configs(String fleet) {
        Map<String, Value> configs = new LinkedHashMap<>();
        for (Value agent : agents(fleet)) {
            configs.put(
                    id(agent),
                    get("/agents/%s/desired-config?which=assigned".formatted(id(agent)))
                            .at("body"));
        }
        return new Value.Mapping(configs);
    }

    static String id(Value object) {
        return Case.text(object.at("id"));
    }

    private List<Value> items(String path) {
        return get(path).at("items").elementsOrEmpty();
    }

    /** Retries, because starting many collectors at once can starve the server. */
    private Value get(String path) {
        return Await.present(
                path,
                LIMIT,
                () -> {
                    try {
                        return Optional.of(api.get(path));
                    } catch (AssertionError noResponse) {
                        return Optional.empty();
                    }
                });
    }
}
