package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.catalogue.SensitiveValues;
import dev.myriarch.delivery.catalogue.SensitiveValues.Found;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.pipeline.PipelineTopology;
import dev.myriarch.myrctl.pipeline.RecordSet;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reports the sensitive values that each pipeline gives to its exporters, with the step that masks
 * them. Pure; confined to one replay.
 */
final class UnmaskedValues {
    private static final int MAX_FIELDS_SHOWN = 5;
    private static final Set<String> MASKING_TYPES = Set.of("transform", "redaction");

    private final Replay replay;
    private final UnaryOperator<String> hide;
    private final PipelineTopology topology;
    private final Map<RecordSet, List<Found>> searched = new HashMap<>();
    private final List<PreviewFinding> findings = new ArrayList<>();

    private UnmaskedValues(Replay replay, UnaryOperator<String> hide) {
        this.hide = hide;
        this.replay = replay;
        this.topology = new PipelineTopology(replay.config());
    }

    /**
     * @param hide removes masked values from the name of a field
     */
    static List<PreviewFinding> of(Replay replay, UnaryOperator<String> hide) {
        var search = new UnmaskedValues(replay, hide);
        search.topology.pipelines().forEach(search::searchPipeline);
        return List.copyOf(search.findings);
    }

    private void searchPipeline(String pipeline) {
        List<Replay.Step> exporters =
                steps(pipeline, "exporters").stream()
                        .filter(each ->
                                !topology.isConnector(each.id()) && !type(each.id()).equals("nop"))
                        .toList();
        if (exporters.isEmpty()) {
            return;
        }
        String names = exporters.stream().map(Replay.Step::id).collect(Collectors.joining(", "));
        for (Found found : search(exporters.getFirst().before())) {
            findings.add(
                    found.records() > 0
                            ? withAdvice(describe(found, pipeline, names), found, pipeline)
                            : PreviewFinding.of(
                                    "the search for %s reached its limit, and left out %s of %s; load fewer or shorter records"
                                            .formatted(
                                                    found.noun(),
                                                    Plural.of(found.unsearched(), "record"),
                                                    pipeline)));
        }
    }

    private String describe(Found found, String pipeline, String exporters) {
        int omitted = found.fields().size() - MAX_FIELDS_SHOWN;
        return "values that look like %s reach %s unmasked, in %s%s of %s (%s%s)"
                .formatted(
                        found.noun(),
                        exporters,
                        found.unsearched() > 0 ? "at least " : "",
                        Plural.of(found.records(), "record"),
                        pipeline,
                        found.fields().stream()
                                .limit(MAX_FIELDS_SHOWN)
                                .map(hide)
                                .collect(Collectors.joining(", ")),
                        omitted > 0 ? ", and %d more".formatted(omitted) : "");
    }

    /** The page gets a button only where adding the step is enough, and stops no collector. */
    private PreviewFinding withAdvice(String problem, Found found, String pipeline) {
        String text =
                "%s%s; the step mask with find=%s masks them"
                        .formatted(problem, skippedMasks(pipeline), found.kind());
        if (type(pipeline).equals("metrics")) {
            return PreviewFinding.of(text + " with metrics=true, which needs a key on each host");
        }
        if (appearsAfterBatching(found, pipeline)) {
            return PreviewFinding.of(
                    text + " if you first move the batch processor to the end of the pipeline");
        }
        return new PreviewFinding(
                text,
                Optional.of(
                        new PreviewFinding.Mask("Mask " + found.noun(), pipeline, found.kind())));
    }

    private String skippedMasks(String pipeline) {
        String skipped =
                replay.steps().stream()
                        .filter(each -> each.notRun().isPresent() && !each.before().isEmpty())
                        .filter(each -> topology.downstream(each.pipeline()).contains(pipeline))
                        .map(Replay.Step::id)
                        .filter(id -> MASKING_TYPES.contains(type(id)))
                        .distinct()
                        .collect(Collectors.joining(", "));
        return skipped.isEmpty()
                ? ""
                : ", unless a step that is not previewed masks them (%s)".formatted(skipped);
    }

    /** A new step goes before the batch processor, so it misses what later processors write. */
    private boolean appearsAfterBatching(Found found, String pipeline) {
        return steps(pipeline, "processors").stream()
                .filter(each -> type(each.id()).equals("batch"))
                .anyMatch(batch ->
                        search(batch.before()).stream()
                                .noneMatch(earlier ->
                                        earlier.kind().equals(found.kind())
                                                && earlier.records() >= found.records()
                                                && Set.copyOf(earlier.fields())
                                                        .containsAll(found.fields())));
    }

    private List<Found> search(RecordSet records) {
        return searched.computeIfAbsent(
                records,
                each ->
                        SensitiveValues.in(
                                each.records().stream().map(ReplayRecord::fields).toList()));
    }

    private List<Replay.Step> steps(String pipeline, String section) {
        return replay.steps().stream()
                .filter(each -> each.pipeline().equals(pipeline) && each.section().equals(section))
                .toList();
    }

    private static String type(String id) {
        return id.split("/", 2)[0];
    }
}
