package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds the {@link ContentBranch} to a configuration that reports its own metrics. The renderer's
 * checks and the boundaries get the tree from before. Pure.
 *
 * @param origin where the fleet enables self-telemetry
 */
public record ContentSections(int oneIn, Origin origin) {
    private static final List<String> LOG_LEVEL = List.of("service", "telemetry", "logs", "level");

    /** At the level debug, a filter logs every record that it evaluates. */
    private static final Set<String> QUIET_LEVELS =
            Set.of("info", "warn", "error", "dpanic", "panic", "fatal");

    private static final List<Map.Entry<ComponentKind, String>> COMPONENTS =
            List.of(
                    Map.entry(ComponentKind.CONNECTOR, "forward"),
                    Map.entry(ComponentKind.PROCESSOR, "filter"),
                    Map.entry(ComponentKind.EXPORTER, "nop"));

    /**
     * @param findings receives the reason if logs are exported and not counted
     */
    MapNode addTo(MapNode tree, Optional<ComponentSet> components, List<Finding> findings) {
        Value config = tree.toValue();
        List<String> counted = exportingLogs(Pipelines.of(config));
        if (counted.isEmpty() && hostPipelines(config).findAny().isEmpty()) {
            return tree;
        }
        Optional<String> obstacle =
                components
                        .flatMap(ContentSections::missingComponents)
                        .or(() -> reference(config))
                        .or(() -> debugLevel(config))
                        .or(() -> reservedName(config));
        if (obstacle.isPresent()) {
            findings.add(
                    Finding.info(
                            IssueCode.SELF_TELEMETRY_SKIPPED,
                            origin,
                            "the contents of logs are not checked, because " + obstacle.get()));
            return tree;
        }
        MapNode result = withBranch(tree);
        for (String pipeline : counted) {
            result = withInput(result, exporters(pipeline));
        }
        // Written out, the level overrides one in a local file of the supervisor.
        return tree.find(LOG_LEVEL).filter(level -> !level.isNull()).isPresent()
                ? result
                : put(result, LOG_LEVEL, Value.of("info"));
    }

    /** Whether the collector has the components of the branch, or reports none. */
    public static boolean canRunWith(ComponentSet components) {
        return missingComponents(components).isEmpty();
    }

    /** Counts what leaves the collector, after all processors. */
    private static List<String> exportingLogs(Pipelines pipelines) {
        return pipelines.stream()
                .filter(each -> each.signal().equals("logs"))
                .filter(each ->
                        each.exporters().stream()
                                .filter(pipelines::isDestination)
                                .anyMatch(id -> !id.split("/", 2)[0].equals("nop")))
                .map(Pipeline::id)
                .toList();
    }

    private static Optional<String> missingComponents(ComponentSet components) {
        List<String> missing =
                COMPONENTS.stream()
                        .filter(each -> !components.contains(each.getKey(), each.getValue()))
                        .map(each -> "the " + each.getKey().singular() + " " + each.getValue())
                        .toList();
        return components.isEmpty() || missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the collector lacks %s; add %s to its distribution"
                                .formatted(
                                        String.join(" and ", missing),
                                        missing.size() == 1 ? "it" : "them"));
    }

    private static Optional<String> reference(Value config) {
        Stream<List<String>> sections =
                Stream.concat(
                        ContentBranch.SECTIONS.stream().map(List::of),
                        Stream.of(LOG_LEVEL.subList(0, 3)));
        return Stream.concat(
                        sections.filter(path -> at(config, path) instanceof Value.Text),
                        hostPipelines(config))
                .findFirst()
                .map(path ->
                        "the host resolves %s; write it out in the blueprint"
                                .formatted(String.join(".", path)));
    }

    /** The paths of references that decide where logs are exported. */
    private static Stream<List<String>> hostPipelines(Value config) {
        Stream<List<String>> ofLogs =
                Pipelines.of(config).stream()
                        .filter(each -> each.signal().equals("logs"))
                        .flatMap(each ->
                                Stream.of(
                                        List.of("service", "pipelines", each.id()),
                                        exporters(each.id())));
        return Stream.concat(Stream.of(List.of("service", "pipelines")), ofLogs)
                .filter(path -> at(config, path) instanceof Value.Text);
    }

    private static List<String> exporters(String pipeline) {
        return List.of("service", "pipelines", pipeline, "exporters");
    }

    private static Optional<String> debugLevel(Value config) {
        Value level = at(config, LOG_LEVEL);
        return level instanceof Value.Null
                        || (level instanceof Value.Text(String text)
                                && QUIET_LEVELS.contains(text.toLowerCase(Locale.ROOT)))
                ? Optional.empty()
                : Optional.of(
                        "service.telemetry.logs.level can be debug, at which the checks would write"
                                + " records into the collector's log; set it to info in the blueprint");
    }

    private static Optional<String> reservedName(Value config) {
        return Stream.concat(
                        config.entriesOrEmpty().values().stream(),
                        Stream.of(config.at("service").at("pipelines")))
                .flatMap(section -> section.entriesOrEmpty().keySet().stream())
                .filter(ContentCheck::isBranchId)
                .findFirst()
                .map(_ ->
                        "a component or pipeline of the blueprint is named %s; rename it"
                                .formatted(ContentCheck.NAME));
    }

    private MapNode withBranch(MapNode tree) {
        MapNode result = tree;
        for (var each : ContentConditions.processors(oneIn).entrySet()) {
            result = put(result, List.of("processors", each.getKey()), each.getValue());
        }
        for (var each : ContentBranch.pipelines().entrySet()) {
            result = put(result, List.of("service", "pipelines", each.getKey()), each.getValue());
        }
        result = put(result, List.of("connectors", ContentBranch.INPUT), Value.emptyMapping());
        result = put(result, List.of("connectors", ContentBranch.SAMPLE), Value.emptyMapping());
        return put(result, List.of("exporters", ContentBranch.EXPORTER), Value.emptyMapping());
    }

    private MapNode withInput(MapNode tree, List<String> path) {
        ListNode exporters = (ListNode) tree.find(path).orElseThrow();
        List<ConfigNode> ids = new ArrayList<>(exporters.elements());
        ids.add(ConfigNode.of(Value.of(ContentBranch.INPUT), origin));
        return ConfigMerge.put(tree, path, new ListNode(exporters.origin(), ids));
    }

    private MapNode put(MapNode tree, List<String> path, Value value) {
        return ConfigMerge.put(tree, path, ConfigNode.of(value, origin));
    }

    private static Value at(Value config, List<String> path) {
        Value value = config;
        for (String key : path) {
            value = value.at(key);
        }
        return value;
    }
}
