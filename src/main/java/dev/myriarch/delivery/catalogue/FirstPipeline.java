package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.RecordMatch;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a source or destination for which a blueprint has no pipeline, with the lines that create
 * one. Neither is valid alone, and an addition is one entry. Pure.
 */
final class FirstPipeline {
    private static final Map<String, String> USUAL_SOURCES =
            Map.of("logs", "log-files", "metrics", "host-metrics");
    private static final String USUAL_DESTINATION = "otlp-grpc";

    private FirstPipeline() {}

    static void require(EntryInstance instance, Reference.Role role, BlueprintOutline outline) {
        List<String> signals =
                instance.entry().signals().stream()
                        .filter(RecordMatch.of(instance.values())::appliesTo)
                        .toList();
        Optional<String> signal =
                Stream.of("logs", "metrics").filter(signals::contains).findFirst();
        if (signal.isEmpty()
                || instance.counts()
                || outline.pipelines().keySet().stream()
                        .map(BlueprintOutline::type)
                        .anyMatch(signals::contains)) {
            return;
        }
        List<String> pipeline = List.of(signal.get());
        Reference own = ReferenceAddition.reference(instance, role, pipeline);
        boolean isSource = role == Reference.Role.SOURCE;
        Reference source =
                isSource
                        ? own
                        : example(
                                Reference.Role.SOURCE,
                                USUAL_SOURCES.getOrDefault(signal.get(), ""),
                                pipeline);
        Reference destination =
                isSource ? example(Reference.Role.DESTINATION, USUAL_DESTINATION, pipeline) : own;
        throw new MyriarchException(
                ErrorCode.VALIDATION_FAILED,
                """
                the blueprint has no %s pipeline, and a new one needs a source and a destination at once. \
                Write both into its spec, with your own %s:
                  sources:
                %s  destinations:
                %s\
                """
                        .formatted(
                                signal.get(),
                                isSource ? "destination" : "source",
                                ReferenceText.element(source).indent(4),
                                ReferenceText.element(destination).indent(4).stripTrailing()));
    }

    private static Reference example(Reference.Role role, String name, List<String> pipelines) {
        Map<String, Value> arguments = new LinkedHashMap<>();
        Catalogue.bundled().entry(name).parameters().stream()
                .filter(CatalogueEntry.Parameter::required)
                .forEach(each -> arguments.put(each.name(), each.value()));
        return new Reference(
                role, name, name, pipelines, arguments, List.of(), false, Origin.NONE, Map.of());
    }
}
