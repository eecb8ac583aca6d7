package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.RecordMatch;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Moves a pipeline's destinations into a further pipeline beside a counter, so that logs can be
 * dropped after they are counted. Parsers and masks stay in front of both. Pure.
 *
 * @param values those of the counter's parameters
 */
record AfterCountPlanner(
        InstanceName name,
        Map<String, Value> values,
        BlueprintOutline outline,
        FragmentWriter writer) {
    /**
     * Returns what the user should check.
     *
     * @throws MyriarchException if the destinations can't be moved safely
     */
    List<String> connect(Set<String> pipelines) {
        String then = ParameterValues.text(values, "then");
        RecordMatch match = RecordMatch.of(values);
        if (then.equals("drop") && match.takesAll()) {
            throw invalid("then=drop would drop all logs; give where, matches or minSeverity");
        }
        if (pipelines.size() > 1) {
            throw invalid(
                    "then=%s needs one pipeline; choose one of %s"
                            .formatted(then, String.join(", ", pipelines)));
        }
        String pipeline = pipelines.iterator().next();
        String id = name.text() + ExportNames.AFTER_COUNT;
        writer.addListFragment(
                "after",
                Condition.ALWAYS,
                config(id, then.equals("drop") ? match.inverseFilter() : ""),
                edit(pipeline, "add", List.of("forward/" + id)));
        int number = 1;
        for (var moved : destinations(pipeline).entrySet()) {
            writer.addListFragment(
                    "after-" + ++number,
                    moved.getKey(),
                    "",
                    edit(pipeline, "remove", moved.getValue())
                            + edit("logs/" + id, "add", moved.getValue()));
        }
        return List.of(
                "the destinations of %s now get their logs through logs/%s; %s"
                        .formatted(
                                pipeline,
                                id,
                                then.equals("drop")
                                        ? "it drops the counted records"
                                        : "add the steps that sample or drop to that pipeline"));
    }

    /** By the condition under which an agent has them. Other counters stay, and count all. */
    private Map<Condition, List<String>> destinations(String pipeline) {
        Map<Condition, List<String>> moved = new LinkedHashMap<>();
        outline.members(pipeline, "exporters")
                .forEach((id, when) -> {
                    if (!id.equals(ExportNames.COPY_GUARD) && !isCounter(id)) {
                        moved.computeIfAbsent(when, _ -> new ArrayList<>()).add(id);
                    }
                });
        return moved;
    }

    private boolean isCounter(String exporter) {
        return exporter.startsWith("forward/")
                && outline.keys("connectors")
                        .containsKey(exporter.replaceFirst("^forward/(.*)\\.logs\\.", "count/$1."))
                && exporter.endsWith(".logs" + ExportNames.SUFFIX);
    }

    /** The copy guard also keeps the pipeline valid where every destination is turned off. */
    private static String config(String id, String filter) {
        return (filter.isEmpty()
                        ? ""
                        : "processors:\n  filter/%s:\n%s".formatted(id, filter.indent(4)))
                + """
                connectors:
                  forward/%1$s: {}
                service:
                  pipelines:
                    # The destinations are here, so that the counter gets what this pipeline drops.
                    logs/%1$s:
                      receivers: [forward/%1$s]
                      processors: [%2$s]
                      exporters: [%3$s]
                """
                        .formatted(
                                id, filter.isEmpty() ? "" : "filter/" + id, ExportNames.COPY_GUARD);
    }

    private static String edit(String pipeline, String verb, List<String> ids) {
        return FragmentWriter.edit("service::pipelines::%s::exporters".formatted(pipeline))
                + "  %s: %s\n".formatted(verb, FlowYaml.yaml(Value.ofTexts(ids)));
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
