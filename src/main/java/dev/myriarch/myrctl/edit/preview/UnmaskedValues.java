package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.catalogue.SensitiveValues;
import dev.myriarch.delivery.catalogue.SensitiveValues.Found;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.myrctl.edit.search.MaskOffer;
import dev.myriarch.myrctl.edit.search.SuspectValues;
import dev.myriarch.myrctl.edit.search.SuspectValues.Suspect;
import dev.myriarch.myrctl.pipeline.RecordSet;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reports the sensitive values and possible secrets that each pipeline gives to its exporters, with
 * the step that masks them. Pure; confined to one replay.
 */
final class UnmaskedValues {
    private static final int MAX_FIELDS_SHOWN = 5;
    private static final int MAX_SUSPECTS_SHOWN = 10;
    private static final int MAX_SUSPECTS_COMPARED = 100;
    private static final Set<String> MASKING_TYPES = Set.of("transform", "redaction");

    private final Replay replay;
    private final UnaryOperator<String> hide;
    private final Pipelines topology;
    private final Map<RecordSet, List<Found>> searched = new HashMap<>();
    private final List<PreviewFinding> findings = new ArrayList<>();

    private UnmaskedValues(Replay replay, UnaryOperator<String> hide) {
        this.hide = hide;
        this.replay = replay;
        this.topology = Pipelines.forReplay(replay.config());
    }

    /**
     * @param hide removes masked values from the name of a field
     */
    static List<PreviewFinding> of(Replay replay, UnaryOperator<String> hide) {
        var search = new UnmaskedValues(replay, hide);
        search.topology.ids().forEach(search::searchPipeline);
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
        RecordSet exported = exporters.getFirst().before();
        for (Found found : search(exported)) {
            findings.add(
                    found.records() > 0
                            ? ofKind(found, pipeline, names)
                            : PreviewFinding.of(
                                    "the search for %s reached its limit, and left out %s of %s; load fewer or shorter records"
                                            .formatted(
                                                    found.noun(),
                                                    Plural.of(found.unsearched(), "record"),
                                                    pipeline)));
        }
        boolean hasSecrets =
                search(exported).stream()
                        .anyMatch(each -> each.kind().equals("secrets") && each.records() > 0);
        SuspectValues.Result suspects = SuspectValues.in(fields(exported), MAX_SUSPECTS_SHOWN);
        suspects.most().stream()
                // Otherwise one value would have two findings. It returns if the mask misses it.
                .filter(each -> !(hasSecrets && each.isKnown()))
                .forEach(each -> findings.add(ofSuspect(each, pipeline, names)));
        if (suspects.omitted() > 0) {
            findings.add(
                    PreviewFinding.of(
                            "possible secrets in %s reach %s too; they are listed when the others are masked"
                                    .formatted(
                                            Plural.of(suspects.omitted(), "further form"), names)));
        }
    }

    private PreviewFinding ofKind(Found found, String pipeline, String exporters) {
        String problem =
                "values that look like %s reach %s unmasked, in %s%s"
                        .formatted(
                                found.noun(),
                                exporters,
                                found.unsearched() > 0 ? "at least " : "",
                                where(found.records(), pipeline, found.fields()));
        var offer = new MaskOffer(MaskOffer.FIND, found.kind());
        return withAdvice(
                new PreviewFinding(
                        advice(problem, pipeline, offer) + " them",
                        "",
                        mask("Mask " + found.noun(), pipeline, offer)),
                pipeline,
                earlier ->
                        search(earlier).stream()
                                .anyMatch(each ->
                                        each.kind().equals(found.kind())
                                                && each.records() >= found.records()
                                                && Set.copyOf(each.fields())
                                                        .containsAll(found.fields())));
    }

    private PreviewFinding ofSuspect(Suspect suspect, String pipeline, String exporters) {
        MaskOffer offer = suspect.offer();
        String problem =
                "what looks like %s reaches %s, in %s"
                        .formatted(
                                suspect.noun(),
                                exporters,
                                where(suspect.records(), pipeline, suspect.fields()));
        String title =
                offer.parameter().equals(MaskOffer.FIELDS)
                        ? "Mask the field " + offer.element()
                        : "Mask this pattern";
        return withAdvice(
                new PreviewFinding(
                        advice(problem, pipeline, offer) + " it",
                        suspect.excerpt(),
                        mask(title, pipeline, offer)),
                pipeline,
                earlier ->
                        SuspectValues.in(fields(earlier), MAX_SUSPECTS_COMPARED).most().stream()
                                .anyMatch(each -> each.offer().equals(offer)));
    }

    private String where(int records, String pipeline, List<String> fields) {
        int omitted = fields.size() - MAX_FIELDS_SHOWN;
        return "%s of %s (%s%s)"
                .formatted(
                        Plural.of(records, "record"),
                        pipeline,
                        fields.stream()
                                .limit(MAX_FIELDS_SHOWN)
                                .map(hide)
                                .collect(Collectors.joining(", ")),
                        omitted > 0 ? ", and %d more".formatted(omitted) : "");
    }

    private String advice(String problem, String pipeline, MaskOffer offer) {
        return "%s%s; the step mask with %s=%s masks"
                .formatted(problem, skippedMasks(pipeline), offer.parameter(), offer.element());
    }

    private Optional<PreviewFinding.Mask> mask(String title, String pipeline, MaskOffer offer) {
        return Optional.of(new PreviewFinding.Mask(title, maskable(pipeline), List.of(offer)));
    }

    /** A destination's own pipeline gets no mask; the one that feeds it does. */
    private String maskable(String pipeline) {
        if (!pipeline.endsWith(ExportNames.SUFFIX)) {
            return pipeline;
        }
        List<String> feeding =
                topology.ids().stream()
                        .filter(each -> !each.endsWith(ExportNames.SUFFIX))
                        .filter(each -> type(each).equals(type(pipeline)))
                        .filter(each -> topology.downstream(each).contains(pipeline))
                        .toList();
        // The nearest one has the fewest pipelines behind it.
        return feeding.stream()
                .min(Comparator.comparingInt(each -> topology.downstream(each).size()))
                .orElse(pipeline);
    }

    /**
     * The page gets a button only where adding the step is enough, and stops no collector.
     *
     * @param hasValues whether records have the values of the finding
     */
    private PreviewFinding withAdvice(
            PreviewFinding finding, String pipeline, Predicate<RecordSet> hasValues) {
        String condition = "";
        if (type(pipeline).equals("metrics")) {
            condition = " with metrics=true, which needs a key on each host";
        } else if (appearsAfterBatching(maskable(pipeline), hasValues)) {
            condition = " if you first move the batch processor to the end of the pipeline";
        }
        return new PreviewFinding(
                finding.text() + condition,
                finding.excerpt(),
                condition.isEmpty() ? finding.mask() : Optional.empty());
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
    private boolean appearsAfterBatching(String pipeline, Predicate<RecordSet> hasValues) {
        List<Replay.Step> processors = steps(pipeline, "processors");
        return processors.stream()
                .limit(Math.max(0, processors.size() - 1))
                .filter(each -> type(each.id()).equals("batch"))
                .anyMatch(batch -> !hasValues.test(batch.before()));
    }

    private List<Found> search(RecordSet records) {
        return searched.computeIfAbsent(records, each -> SensitiveValues.in(fields(each)));
    }

    private static List<Value> fields(RecordSet records) {
        return records.records().stream().map(ReplayRecord::fields).toList();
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
