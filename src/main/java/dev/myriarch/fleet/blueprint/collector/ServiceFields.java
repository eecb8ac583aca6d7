package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.collector.ComponentFields.Basis;
import java.util.List;
import java.util.Map;

/** Holds the section {@code service}, and the telemetry in it, against what the collector takes. */
final class ServiceFields {
    private ServiceFields() {}

    static List<Finding> check(MapNode tree, Basis basis) {
        MapNode service = SignalCheck.map(tree, "service");
        return basis.telemetry()
                .map(described ->
                        FieldCheck.agreed(
                                described,
                                (telemetry, usualForms) ->
                                        new FieldWalk(
                                                        "section service",
                                                        shape(telemetry.settings()),
                                                        described,
                                                        usualForms)
                                                .check(service)))
                .orElse(List.of());
    }

    /** Pipelines and extensions have a check of their own, which knows what they refer to. */
    private static FieldShape shape(FieldShape telemetry) {
        return FieldShape.object(
                Map.of(
                        "extensions",
                        FieldShape.any(),
                        "pipelines",
                        FieldShape.any(),
                        "telemetry",
                        telemetry));
    }
}
