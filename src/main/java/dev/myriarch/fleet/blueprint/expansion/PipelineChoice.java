package dev.myriarch.fleet.blueprint.expansion;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Category;
import dev.myriarch.fleet.blueprint.entry.Condition;
import dev.myriarch.fleet.blueprint.entry.MaskTemplate;
import dev.myriarch.fleet.blueprint.entry.RecordMatch;
import dev.myriarch.fleet.blueprint.entry.SharedConfig;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which pipelines of a blueprint an entry joins. */
public final class PipelineChoice {
    private PipelineChoice() {}

    /**
     * A source joins one pipeline, because two would export its data twice. Other entries join all
     * pipelines of their signals, except those whose data would meet the entry again.
     */
    public static Map<String, Condition> of(EntryInstance instance, BlueprintOutline outline) {
        CatalogueEntry entry = instance.entry();
        Map<String, Value> values = instance.values();
        List<String> chosen = instance.pipelines();
        List<String> signals = MaskTemplate.signals(entry, values);
        Map<String, Condition> pipelines = outline.pipelines();
        pipelines.keySet().removeIf(id -> !signals.contains(BlueprintOutline.type(id)));
        // On request, steps and destinations join the pipeline behind a counter.
        Predicate<String> isBehindCounter =
                id ->
                        id.endsWith(ExportNames.AFTER_COUNT)
                                && chosen.contains(id)
                                && entry.category() != Category.SOURCE;
        pipelines.keySet().removeIf(id -> isGenerated(id) && !isBehindCounter.test(id));
        if (entry.category() == Category.DESTINATION) {
            RecordMatch match = RecordMatch.of(values);
            if (!chosen.stream().map(BlueprintOutline::type).allMatch(match::appliesTo)
                    || signals.stream().noneMatch(match::appliesTo)) {
                throw invalid("only logs have a severity and a body to match");
            }
            pipelines.keySet().removeIf(id -> !match.appliesTo(BlueprintOutline.type(id)));
        }
        String choices = pipelines.isEmpty() ? "none" : String.join(", ", pipelines.keySet());
        for (String id : chosen) {
            String signal = BlueprintOutline.type(id);
            if (entry.signals().contains(signal) && !signals.contains(signal)) {
                throw invalid(
                        "%s joins the pipeline %s only with %s=true"
                                .formatted(entry.name(), Quote.of(id), signal));
            }
            if (!pipelines.containsKey(id)) {
                throw invalid(
                        "%s can't join the pipeline %s; possible pipelines: %s"
                                .formatted(entry.name(), Quote.of(id), choices));
            }
        }
        if (!chosen.isEmpty()) {
            pipelines.keySet().retainAll(chosen);
        } else if (entry.category() == Category.DESTINATION) {
            pipelines.keySet().removeIf(outline::exportsOnlyToConnectors);
        } else if (entry.category() == Category.PROCESSING) {
            pipelines.keySet().removeIf(outline::onlyForwards);
        } else if (entry.category() == Category.SOURCE && pipelines.size() > 1) {
            pipelines.keySet().retainAll(entry.signals());
            if (pipelines.isEmpty()) {
                throw invalid("choose a pipeline with --pipeline: " + choices);
            }
        }
        if (pipelines.isEmpty() && !entry.signals().isEmpty()) {
            throw invalid(
                    "the blueprint has no %s pipeline for %s; define one with its receivers and exporters in config"
                            .formatted(String.join(" or ", signals), entry.name()));
        }
        return pipelines;
    }

    /** Whether the pipeline belongs to one source or destination, so that nothing may join it. */
    public static boolean isGenerated(String pipeline) {
        return Stream.of(SharedConfig.HOST_SUFFIX, SourceMarkConfig.SUFFIX, ExportNames.SUFFIX)
                .anyMatch(pipeline::endsWith);
    }

    private static MyriarchException invalid(String message) {
        return new MyriarchException(ErrorCode.VALIDATION_FAILED, message);
    }
}
