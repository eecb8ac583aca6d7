package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.PipelineTopology;
import dev.myriarch.myrctl.pipeline.RecordChange;
import dev.myriarch.myrctl.pipeline.RecordPairing;
import dev.myriarch.myrctl.pipeline.RecordSet;
import dev.myriarch.myrctl.pipeline.Replay;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one pipeline and each of its steps did in a replay.
 *
 * @param steps the processors that ran, by ID
 * @param notPreviewed the reason for each of the other processors
 */
public record PipelineEffects(
        Effect total, Map<String, Effect> steps, Map<String, String> notPreviewed) {
    /**
     * Sizes are those of uncompressed protobuf.
     *
     * @param isTotal whether it is that of the whole pipeline
     */
    public record Effect(List<RecordChange> changes, long bytesIn, long bytesOut, boolean isTotal) {
        public static final Effect NONE = new Effect(List.of(), 0, 0, false);

        static Effect of(RecordSet before, RecordSet after, boolean isTotal) {
            return new Effect(
                    RecordPairing.of(before.records(), after.records()),
                    before.bytes(),
                    after.bytes(),
                    isTotal);
        }

        public Stream<ReplayRecord> before() {
            return changes.stream().flatMap(each -> each.before().stream());
        }

        public Stream<ReplayRecord> after() {
            return changes.stream().flatMap(each -> each.after().stream());
        }

        /**
         * Most pipelines add the host's name to every record, which would hide those that no step
         * matched.
         */
        RecordChange.Kind kind(RecordChange change) {
            return isTotal
                            && change.kind() == RecordChange.Kind.CHANGED
                            && onlyGainsResource(change)
                    ? RecordChange.Kind.UNCHANGED
                    : change.kind();
        }

        private static boolean onlyGainsResource(RecordChange change) {
            Value old = change.before().orElseThrow().fields();
            Value now = change.after().orElseThrow().fields();
            return OtlpRecords.FIELDS.stream()
                            .allMatch(name ->
                                    name.equals("resource") || old.at(name).equals(now.at(name)))
                    && now.at("resource")
                            .entriesOrEmpty()
                            .entrySet()
                            .containsAll(old.at("resource").entriesOrEmpty().entrySet());
        }

        Value toValue(SampleRate rate) {
            List<RecordChange.Kind> kinds = changes.stream().map(this::kind).toList();
            long dropped = Collections.frequency(kinds, RecordChange.Kind.DROPPED);
            long added = Collections.frequency(kinds, RecordChange.Kind.ADDED);
            Map<String, Value> fields = new TreeMap<>();
            fields.put("recordsIn", Value.of(kinds.size() - added));
            fields.put("recordsOut", Value.of(kinds.size() - dropped));
            fields.put("dropped", Value.of(dropped));
            fields.put("added", Value.of(added));
            fields.put(
                    "changed", Value.of(Collections.frequency(kinds, RecordChange.Kind.CHANGED)));
            fields.put("bytesIn", Value.of(bytesIn));
            fields.put("bytesOut", Value.of(bytesOut));
            rate.gigabytesPerDay(bytesIn)
                    .ifPresent(each -> fields.put("gbPerDayIn", Value.of(each)));
            rate.gigabytesPerDay(bytesOut)
                    .ifPresent(each -> fields.put("gbPerDayOut", Value.of(each)));
            return new Value.Mapping(fields);
        }
    }

    /**
     * @param config the draft, with the processors that the sample has passed and the replay left
     *     out
     */
    static PipelineEffects of(Replay replay, Value config, String pipeline) {
        List<Replay.Step> own =
                replay.steps().stream().filter(each -> each.pipeline().equals(pipeline)).toList();
        Effect total =
                total(
                        own.stream().filter(each -> !each.section().equals("receivers")).toList(),
                        pipeline);
        Map<String, Effect> steps = new LinkedHashMap<>();
        Map<String, String> notPreviewed = new LinkedHashMap<>();
        for (Replay.Step step : own) {
            if (step.notRun().isPresent()) {
                notPreviewed.put(step.id(), step.notRun().get());
            } else if (step.section().equals("processors")) {
                steps.put(step.id(), Effect.of(step.before(), step.after(), false));
            } else if (step.section().equals("exporters")) {
                behindConnector(replay, step)
                        .ifPresent(each -> steps.put("connectors::" + step.id(), each));
            }
        }
        new PipelineTopology(config)
                .listed(pipeline, "processors").stream()
                        .filter(id -> !steps.containsKey(id))
                        .forEach(id ->
                                notPreviewed.putIfAbsent(id, "the sample was taken after it"));
        return new PipelineEffects(total, steps, notPreviewed);
    }

    private static Effect total(List<Replay.Step> steps, String pipeline) {
        if (steps.isEmpty()) {
            throw new PipelineException(
                    "the fleet has no pipeline %s with an exporter".formatted(pipeline));
        }
        if (steps.getLast().notRun().isPresent()) {
            throw new PipelineException(steps.getLast().notRun().get() + "; use --collector auto");
        }
        return Effect.of(steps.getFirst().before(), steps.getLast().after(), true);
    }

    /**
     * What the pipeline behind a connector exports, if that is one pipeline. Counts are new
     * records.
     */
    private static Optional<Effect> behindConnector(Replay replay, Replay.Step connector) {
        var topology = new PipelineTopology(replay.config());
        List<String> fed =
                topology.pipelines().stream()
                        .filter(each -> topology.listed(each, "receivers").contains(connector.id()))
                        .toList();
        if (!topology.isConnector(connector.id()) || fed.size() != 1) {
            return Optional.empty();
        }
        boolean isSameSignal =
                OtlpSignal.ofPipeline(fed.getFirst())
                        .equals(OtlpSignal.ofPipeline(connector.pipeline()));
        return replay.steps().stream()
                .filter(each ->
                        fed.contains(each.pipeline())
                                && each.section().equals("exporters")
                                && each.notRun().isEmpty())
                .findFirst()
                .map(end ->
                        Effect.of(
                                isSameSignal ? connector.before() : RecordSet.EMPTY,
                                end.before(),
                                false));
    }

    /**
     * None for a step that is not previewed.
     *
     * @param step empty for the whole pipeline
     */
    public Effect of(Optional<String> step) {
        return step.isEmpty() ? total : steps.getOrDefault(step.get(), Effect.NONE);
    }

    Value stepsToValue(SampleRate rate) {
        List<Value> all = new ArrayList<>();
        steps.forEach((id, effect) ->
                all.add(
                        new Value.Mapping(
                                Map.of("id", Value.of(id), "effect", effect.toValue(rate)))));
        notPreviewed.forEach(
                (id, reason) -> all.add(Value.ofTexts(Map.of("id", id, "notPreviewed", reason))));
        return new Value.Sequence(all);
    }
}
