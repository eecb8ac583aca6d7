package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an entry needs of a pod of the collector chart. {@code ChartNeedsTest} compares it with the
 * rendered chart.
 *
 * @param variables those that the chart sets
 */
public record ChartNeeds(Optional<Preset> preset, List<String> variables, List<Secret> secrets) {
    public ChartNeeds {
        variables = List.copyOf(variables);
        secrets = List.copyOf(secrets);
    }

    /**
     * The chart's preset that grants the mounts and rules.
     *
     * @param modes the workloads in which the entry works, the usual one first
     * @param mounts the node's directory, by its read-only path in the pod
     * @param parameters values that the entry needs in a pod, as typed; with any, the entry's
     *     defaults are for a host
     */
    public record Preset(
            String name,
            List<ChartMode> modes,
            SortedMap<String, String> mounts,
            List<Rule> rules,
            Map<String, String> parameters) {}

    /**
     * @param group the API group; empty for the core one
     */
    public record Rule(String group, List<String> resources, List<String> verbs) {}

    /**
     * A variable that the user supplies.
     *
     * @param with a parameter at whose default the entry does not read the variable
     */
    public record Secret(String variable, Optional<String> with) {}

    public static ChartNeeds of(Value fields) {
        return new ChartNeeds(
                text(fields.at("preset")).map(name -> preset(name, fields)),
                fields.at("variables").textsOrEmpty(),
                fields.at("secrets").elementsOrEmpty().stream()
                        .map(each ->
                                new Secret(
                                        text(each.at("variable")).orElseThrow(),
                                        text(each.at("with"))))
                        .toList());
    }

    private static Preset preset(String name, Value fields) {
        return new Preset(
                name,
                fields.at("modes").textsOrEmpty().stream()
                        .map(mode -> ChartMode.parse(mode).orElseThrow())
                        .toList(),
                texts(fields.at("mounts")),
                fields.at("rules").elementsOrEmpty().stream()
                        .map(rule ->
                                new Rule(
                                        text(rule.at("group")).orElseThrow(),
                                        rule.at("resources").textsOrEmpty(),
                                        rule.at("verbs").textsOrEmpty()))
                        .toList(),
                texts(fields.at("parameters")));
    }

    private static SortedMap<String, String> texts(Value mapping) {
        SortedMap<String, String> texts = new TreeMap<>();
        mapping.entriesOrEmpty().forEach((key, value) -> texts.put(key, text(value).orElseThrow()));
        return texts;
    }

    private static Optional<String> text(Value value) {
        return value instanceof Value.Text(String text) ? Optional.of(text) : Optional.empty();
    }
}
