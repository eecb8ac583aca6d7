package dev.myriarch.delivery.rollout.analysis.scope;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sorts the agents of a rollout by the change that they get. Two changes are distinct if they touch
 * other settings, or set one to other values. A setting with its own value on each host does not
 * count. The keys depend on all agents and not on their order, so every leader has the same ones.
 * Parses each pair of configurations once. Not thread-safe.
 */
public final class DistinctChanges {
    /** More values of one setting are those of hosts, not of kinds of host. */
    private static final int MAX_VALUES = 8;

    /** Further changes, those of the fewest agents, count as one. */
    private static final int MAX_CHANGES = 20;

    private static final int KEY_BYTES = 6;

    private final Function<String, Optional<byte[]>> rendered;
    private final Function<String, MaskSteps> masks;
    private final boolean keepsConfiguration;
    private final Map<Configs, Difference> differences = new HashMap<>();
    private final Map<Shape, Shape> shapes = new HashMap<>();
    private final Map<Configs, Distinct> byConfigs = new HashMap<>();
    private List<Configs> sorted = List.of();
    private List<GraphDiff> graphs = List.of();

    /**
     * @param key equal for agents with the same change
     * @param touchesTelemetry whether the collector's own telemetry changes
     */
    public record Distinct(String key, ChangeScope scope, boolean touchesTelemetry) {
        /** Each round groups every target by its change, and the scope is a large tree. */
        @Override
        public int hashCode() {
            return key.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Distinct that
                    && key.equals(that.key)
                    && touchesTelemetry == that.touchesTelemetry
                    && Objects.equals(scope, that.scope);
        }
    }

    /**
     * What hosts with values of their own have in common.
     *
     * @param members of the pipelines, if the configuration stays
     */
    private record Shape(ChangeScope scope, List<String> paths, String members) {}

    /**
     * @param values a hash of the new value at each path; a fleet may have a list for each host
     */
    private record Difference(Shape shape, IntBuffer values) {}

    /** For a caller that does not ask about masking. */
    public DistinctChanges(
            Function<String, Optional<byte[]>> rendered, boolean keepsConfiguration) {
        this(rendered, _ -> MaskSteps.NONE, keepsConfiguration);
    }

    /**
     * @param keepsConfiguration the change is a version or a restart
     */
    public DistinctChanges(
            Function<String, Optional<byte[]>> rendered,
            Function<String, MaskSteps> masks,
            boolean keepsConfiguration) {
        this.masks = masks;
        this.rendered = rendered;
        this.keepsConfiguration = keepsConfiguration;
    }

    /**
     * @param agents one entry for each agent
     */
    public void sort(List<Configs> agents) {
        if (agents.equals(sorted)) {
            return;
        }
        List<Difference> all =
                agents.stream()
                        .map(each -> differences.computeIfAbsent(each, this::compare))
                        .toList();
        Set<String> shared = sharedSettings(all);
        List<String> keys = all.stream().map(each -> key(each, shared)).toList();
        Set<String> common = mostCommon(keys);
        Map<Distinct, Distinct> interned = new HashMap<>();
        byConfigs.clear();
        for (int index = 0; index < agents.size(); index++) {
            Shape shape = all.get(index).shape();
            String key = common.contains(keys.get(index)) ? keys.get(index) : "other";
            byConfigs.computeIfAbsent(
                    agents.get(index),
                    _ ->
                            interned.computeIfAbsent(
                                    new Distinct(
                                            key,
                                            shape.scope(),
                                            shape.paths().stream()
                                                    .anyMatch(ChangeScopes::isTelemetry)),
                                    same -> same));
        }
        graphs = interned.keySet().stream().map(each -> each.scope().graph()).toList();
        sorted = agents;
    }

    /** What reports cannot show about the changes of the last {@link #sort}. */
    public List<String> notChecked(boolean areLogsCounted) {
        return GraphDiff.notChecked(graphs, areLogsCounted);
    }

    /** Of an agent of the last {@link #sort}. */
    public Distinct of(Configs configs) {
        return Objects.requireNonNull(byConfigs.get(configs));
    }

    /** Of any two configurations. */
    public ChangeScope scope(Configs configs) {
        return differences.computeIfAbsent(configs, this::compare).shape().scope();
    }

    private Difference compare(Configs configs) {
        Topology after = read(configs.to());
        Topology before = keepsConfiguration ? after : read(configs.from());
        Map<String, Value> changed = ChangeScopes.differences(before, after);
        // Reading the steps costs two queries, and each host can have its own configurations.
        if (!before.pipelines().isEmpty()
                && !after.pipelines().isEmpty()
                && changed.keySet().stream().anyMatch(path -> path.contains("::processors"))) {
            before = before.withMasks(masks.apply(configs.from()));
            after = after.withMasks(masks.apply(configs.to()));
        }
        Shape shape =
                new Shape(
                        ChangeScopes.of(before, after, keepsConfiguration),
                        List.copyOf(changed.keySet()),
                        keepsConfiguration
                                ? after.pipelines().stream()
                                        .map(Topology.Pipeline::members)
                                        .toList()
                                        .toString()
                                : "");
        return new Difference(
                shapes.computeIfAbsent(shape, same -> same),
                IntBuffer.wrap(
                        changed.values().stream()
                                .mapToInt(each -> each.toString().hashCode())
                                .toArray()));
    }

    /** The paths with few values, of which at least one is on several hosts. */
    private static Set<String> sharedSettings(List<Difference> all) {
        Map<String, Set<Integer>> values = new HashMap<>();
        Set<String> shared = new HashSet<>();
        for (Difference each : all) {
            List<String> paths = each.shape().paths();
            for (int index = 0; index < paths.size(); index++) {
                Set<Integer> seen = values.computeIfAbsent(paths.get(index), _ -> new HashSet<>());
                if (seen.size() <= MAX_VALUES && !seen.add(each.values().get(index))) {
                    shared.add(paths.get(index));
                }
            }
        }
        values.forEach((path, seen) -> {
            if (seen.size() > MAX_VALUES) {
                shared.remove(path);
            }
        });
        return shared;
    }

    private static String key(Difference difference, Set<String> shared) {
        StringBuilder text = new StringBuilder(difference.shape().members());
        List<String> paths = difference.shape().paths();
        for (int index = 0; index < paths.size(); index++) {
            String path = paths.get(index);
            text.append(path)
                    .append(shared.contains(path) ? "=" + difference.values().get(index) : "")
                    .append('\n');
        }
        return HexFormat.of()
                .formatHex(
                        Sha256.digest(text.toString().getBytes(StandardCharsets.UTF_8)),
                        0,
                        KEY_BYTES);
    }

    private static Set<String> mostCommon(List<String> keys) {
        Map<String, Long> agents =
                keys.stream().collect(Collectors.groupingBy(key -> key, Collectors.counting()));
        return agents.entrySet().stream()
                .sorted(
                        Map.Entry.<String, Long>comparingByValue()
                                .reversed()
                                .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_CHANGES)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Topology read(String hash) {
        return hash.isEmpty()
                ? Topology.EMPTY
                : rendered.apply(hash).map(Topology::of).orElse(Topology.EMPTY);
    }
}
