package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the collectors behind Bridges in operator mode. Such a Bridge's health has a component
 * {@code namespace/name} for each collector resource, and below it one for each pod.
 */
public final class BridgedCollectors {
    private BridgedCollectors() {}

    /**
     * A Bridge has a new ID after every restart, so a collector of an offline Bridge is left out if
     * an online or newer Bridge reports it too.
     */
    public static List<Workload> of(Collection<Agent> bridges) {
        List<Workload> all = new ArrayList<>();
        Set<Workload.Key> listed = new HashSet<>();
        Comparator<Agent> currentFirst =
                Comparator.comparing((Agent bridge) -> bridge.connection().online())
                        .thenComparing(Agent::createdAt)
                        .reversed();
        for (Agent bridge : bridges.stream().sorted(currentFirst).toList()) {
            components(bridge.reported().health().orElse(Value.emptyMapping()))
                    .forEach((resource, health) -> {
                        if (BridgedVersions.isResource(resource)) {
                            Workload collector = collector(bridge, resource, health);
                            if (listed.add(collector.key()) || bridge.connection().online()) {
                                all.add(collector);
                            }
                        }
                    });
        }
        return all;
    }

    private static Workload collector(Agent bridge, String resource, Value health) {
        Collection<Value> pods = components(health).values();
        long total = pods.size();
        long healthy =
                pods.stream()
                        .filter(pod -> Value.of(true).equals(fields(pod).get("healthy")))
                        .count();
        // The Bridge calls every pod in phase Running healthy, also one whose container keeps
        // crashing.
        Optional<ReplicaCount> replicas =
                ReplicaCount.parse(
                        fields(health).get("status") instanceof Value.Text(String status)
                                ? status
                                : "");
        if (replicas.isPresent()) {
            ReplicaCount count = replicas.get();
            // The stored health of a large cluster lacks some pods.
            long unlisted = Math.max(0, count.total() - total);
            healthy = Math.min(healthy + unlisted, count.ready());
            total += unlisted;
        }
        Map<String, Long> counts =
                new HashMap<>(
                        bridge.connection().online()
                                ? Map.of(
                                        HealthState.HEALTHY.text(),
                                        healthy,
                                        HealthState.UNHEALTHY.text(),
                                        total - healthy)
                                : Map.of(HealthState.OFFLINE.text(), total));
        counts.values().removeIf(count -> count == 0);
        String version =
                bridge.reported()
                        .fields()
                        .get(ReportedField.BRIDGED_VERSIONS)
                        .map(versions -> versions.byResource().getOrDefault(resource, ""))
                        .orElse("");
        int slash = resource.indexOf('/');
        return new Workload(
                new Workload.Key(
                        bridge.description().attribute(Workload.CLUSTER),
                        resource.substring(0, slash),
                        resource.substring(slash + 1),
                        "",
                        AgentKind.BRIDGE,
                        true),
                counts,
                version.isEmpty() ? Map.of() : Map.of(version, total),
                0,
                0,
                Optional.of(bridge.id()));
    }

    private static Map<String, Value> components(Value health) {
        return fields(fields(health).getOrDefault("components", Value.emptyMapping()));
    }

    private static Map<String, Value> fields(Value value) {
        return value instanceof Value.Mapping(Map<String, Value> entries) ? entries : Map.of();
    }
}
