package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Puts a requested mask into the one that a pipeline has, because each mask searches every record.
 * Pure.
 *
 * @param changed the values of the step that differ afterwards, as typed
 */
record MaskExtension(PipelineItem item, Map<String, String> changed) {
    static final String ENTRY = "mask";

    /**
     * Empty if the request needs a step of its own.
     *
     * @param entry the latest version
     * @throws EditRejectedException if a value is invalid, or the step has them all
     */
    static Optional<MaskExtension> of(
            Draft draft, String pipeline, CatalogueEntry entry, Map<String, String> typed) {
        try {
            return lastMask(draft, pipeline).flatMap(item -> extend(item, entry, typed));
        } catch (MyriarchException e) {
            throw new EditRejectedException(String.valueOf(e.getMessage()));
        }
    }

    /** One that every agent runs, that sees the fields of all parsers, and that may be edited. */
    private static Optional<PipelineItem> lastMask(Draft draft, String pipeline) {
        DraftFiles files = draft.files().orElseThrow();
        FleetRendering rendering = files.rendering();
        return rendering.items(pipeline).reversed().stream()
                .takeWhile(each -> !isParser(each))
                .filter(each ->
                        each.form().filter(form -> form.entry().name().equals(ENTRY)).isPresent())
                .filter(each -> written(each).when().isEmpty())
                .filter(each ->
                        ProcessorOrder.lock(files.snapshot(), rendering.fleet(), pipeline, each)
                                .or(() -> StepEdits.lock(files, draft.scope().orElseThrow(), each))
                                .isEmpty())
                .findFirst();
    }

    private static boolean isParser(PipelineItem item) {
        return item.step()
                .flatMap(each -> StepEntries.bundled().stage(each.step()))
                .equals(Optional.of(ProcessingStep.Stage.PARSE));
    }

    private static Step written(PipelineItem item) {
        return item.step().orElseThrow().step();
    }

    private static Optional<MaskExtension> extend(
            PipelineItem item, CatalogueEntry latest, Map<String, String> typed) {
        var name = new InstanceName(written(item).name());
        Map<String, Value> wanted = ParameterValues.resolve(latest, name, typed);
        Map<String, Value> present = item.step().orElseThrow().values();
        Set<String> templated = written(item).templated();
        Map<String, String> changed = new TreeMap<>();
        for (CatalogueEntry.Parameter parameter : StepEntries.parameters(latest)) {
            String key = parameter.name();
            Value value = wanted.getOrDefault(key, parameter.value());
            Value old = present.getOrDefault(key, parameter.value());
            Value next =
                    value instanceof Value.Sequence
                            ? union(old, value)
                            : value.equals(parameter.value()) ? old : value;
            if (!next.equals(old)) {
                if (templated.contains(key) || !present.containsKey(key)) {
                    return Optional.empty();
                }
                changed.put(key, ParameterValues.text(next));
            }
        }
        if (!changed.isEmpty()) {
            return Optional.of(new MaskExtension(item, changed));
        }
        // The latest version finds values that an earlier one misses.
        if (StepEntries.bundled().upgrade(written(item)).isPresent()) {
            return Optional.empty();
        }
        throw new EditRejectedException(
                "%s already has these settings; if a later step writes the values, move the mask behind it"
                        .formatted(item.name()));
    }

    private static Value union(Value one, Value other) {
        List<String> all =
                Stream.concat(one.textsOrEmpty().stream(), other.textsOrEmpty().stream())
                        .distinct()
                        .toList();
        return all.size() == Set.copyOf(one.textsOrEmpty()).size() ? one : Value.ofTexts(all);
    }
}
