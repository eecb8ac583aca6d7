package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Sorts the agents of a rollout by the change that they get. Two changes are distinct if they touch
 * other settings, or set one to other values. A setting with its own value on each host does not
 * count. Parses each pair of configurations once. Not thread-safe.
 */
final class DistinctChanges {
    /** Agents from which it learns which settings have a value for each host. */
    static final int SAMPLE = 200;

    /** More values of one setting are those of hosts, not of kinds of host. */
    private static final int MAX_VALUES = 8;

    /** Further changes count as one. */
    private static final int MAX_CHANGES = 20;

    private static final int KEY_DIGITS = 12;

    private final Function<String, Optional<byte[]>> rendered;
    private final boolean keepsConfiguration;
    private final Set<String> sharedSettings = new HashSet<>();
    private final Map<Configs, Distinct> byConfigs = new HashMap<>();
    private final Map<Distinct, Distinct> interned = new HashMap<>();
    private final Set<String> keys = new HashSet<>();

    /**
     * @param key equal for agents with the same change
     * @param touchesTelemetry whether the collector's own telemetry changes
     */
    record Distinct(String key, ChangeScope scope, boolean touchesTelemetry) {}

    /**
     * @param keepsConfiguration the change is a version or a restart
     * @param sample the configurations of up to {@link #SAMPLE} agents, one entry for each agent
     */
    DistinctChanges(
            Function<String, Optional<byte[]>> rendered,
            boolean keepsConfiguration,
            List<Configs> sample) {
        this.rendered = rendered;
        this.keepsConfiguration = keepsConfiguration;
        Map<Configs, Map<String, Value>> differences = new HashMap<>();
        Map<String, List<Value>> values = new HashMap<>();
        for (Configs each : keepsConfiguration ? List.<Configs>of() : sample) {
            differences
                    .computeIfAbsent(
                            each, _ -> ChangeScopes.differences(read(each.from()), read(each.to())))
                    .forEach((path, value) ->
                            values.computeIfAbsent(path, _ -> new ArrayList<>()).add(value));
        }
        values.forEach((path, all) -> {
            int different = Set.copyOf(all).size();
            if (different <= MAX_VALUES && different < all.size()) {
                sharedSettings.add(path);
            }
        });
    }

    Distinct of(Configs configs) {
        return byConfigs.computeIfAbsent(
                configs, each -> interned.computeIfAbsent(inspect(each), same -> same));
    }

    private Distinct inspect(Configs configs) {
        Topology after = read(configs.to());
        Topology before = keepsConfiguration ? after : read(configs.from());
        ChangeScope scope = ChangeScopes.of(before, after, keepsConfiguration);
        Map<String, Value> differences = ChangeScopes.differences(before, after);
        StringBuilder text = new StringBuilder();
        differences.forEach((path, value) ->
                text.append(path)
                        .append(sharedSettings.contains(path) ? "=" + value : "")
                        .append('\n'));
        if (keepsConfiguration) {
            after.pipelines().forEach(pipeline -> text.append(pipeline.members()));
        }
        String key =
                HexFormat.of()
                        .formatHex(Sha256.digest(text.toString().getBytes(StandardCharsets.UTF_8)))
                        .substring(0, KEY_DIGITS);
        if (keys.size() < MAX_CHANGES) {
            keys.add(key);
        }
        return new Distinct(
                keys.contains(key) ? key : "other",
                scope,
                differences.keySet().stream().anyMatch(ChangeScopes::isTelemetry));
    }

    private Topology read(String hash) {
        return hash.isEmpty()
                ? Topology.EMPTY
                : rendered.apply(hash).map(Topology::of).orElse(Topology.EMPTY);
    }
}
