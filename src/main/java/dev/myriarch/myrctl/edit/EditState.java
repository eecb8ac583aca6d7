package dev.myriarch.myrctl.edit;

import dev.myriarch.delivery.edit.draft.ShownFields;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.edit.preview.DraftPreview;
import dev.myriarch.myrctl.edit.preview.PipelineEffects;
import dev.myriarch.myrctl.edit.preview.PreviewSample;
import dev.myriarch.myrctl.pipeline.PipelineCase;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All that the page shows at one time.
 *
 * @param previewVersion the version since which rows have their indexes
 */
record EditState(
        int version,
        int previewVersion,
        EditTarget target,
        LoadedSamples samples,
        DraftPreview preview,
        Optional<TapRecorder.Progress> tap) {
    static EditState first(EditTarget target) {
        return new EditState(
                1, 1, target, LoadedSamples.NONE, new DraftPreview.Empty(), Optional.empty());
    }

    EditState with(EditTarget edited, LoadedSamples records, DraftPreview result) {
        return new EditState(version + 1, version + 1, edited, records, result, tap);
    }

    EditState with(Optional<TapRecorder.Progress> progress) {
        return new EditState(version + 1, previewVersion, target, samples, preview, progress);
    }

    /**
     * @param step empty for the whole pipeline
     */
    PipelineEffects.Effect effect(Optional<String> step) {
        return preview instanceof DraftPreview.Ready ready
                ? ready.effects().of(step)
                : PipelineEffects.Effect.NONE;
    }

    /**
     * With their indentation, which a receiver removes unless it joins lines. The records of pods
     * keep theirs.
     */
    List<String> fileLines() {
        return samples.shown().stream()
                .flatMap(each -> each.test().inputs().stream())
                .flatMap(each ->
                        each instanceof PipelineCase.Input.Lines lines
                                        && !target.texts().podReceivers().contains(lines.receiver())
                                ? lines.text().lines()
                                : Stream.empty())
                .toList();
    }

    /** The fields of the records before and after each step. */
    ShownFields shownFields() {
        Stream<PipelineEffects.Effect> effects =
                preview instanceof DraftPreview.Ready ready
                        ? Stream.concat(
                                Stream.of(ready.effects().total()),
                                ready.effects().steps().values().stream())
                        : Stream.empty();
        return new ShownFields(
                effects.flatMap(each -> each.changes().stream())
                        .flatMap(each ->
                                Stream.concat(each.before().stream(), each.after().stream()))
                        .map(ReplayRecord::fields)
                        .toList());
    }

    /** The components that the collector rejects. */
    List<Value> issues() {
        return preview instanceof DraftPreview.Failed(String message)
                ? target.locate(message)
                : List.of();
    }

    Value toValue(EditWorkspace workspace) {
        Map<String, Value> fields = new TreeMap<>(target.fields());
        fields.put("version", Value.of(version));
        fields.put("repository", Value.of(workspace.shown()));
        fields.put("issues", new Value.Sequence(issues()));
        fields.put("sources", sources(workspace));
        fields.put("preview", preview.toValue());
        fields.put("samples", Value.ofTexts(samples.labels()));
        samples.shownValue().ifPresent(each -> fields.put("sample", each));
        tap.ifPresent(each -> fields.put("tap", each.toValue()));
        return new Value.Mapping(fields);
    }

    private Value sources(EditWorkspace workspace) {
        List<String> receivers =
                target.draft().after().isEmpty() ? List.of() : target.texts().lineReceivers();
        List<String> ofPods = receivers.isEmpty() ? List.of() : target.texts().podReceivers();
        return new Value.Mapping(
                Map.of(
                        "saved", Value.ofTexts(workspace.testNames()),
                        "lineReceivers", Value.ofTexts(receivers),
                        "podReceivers", Value.ofTexts(ofPods),
                        "maxRecords", Value.of(PreviewSample.MAX_RECORDS),
                        "maxBytes", Value.of(PreviewSample.MAX_BYTES)));
    }
}
