package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.PipelineItem;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.pipeline.PipelineException;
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
 * @param steps the items that ran, by ID, and what is exported behind each connector
 * @param notPreviewed the reason for each of the other items
 */
public record PipelineEffects(
        Effect total, Map<String, Effect> steps, Map<String, String> notPreviewed) {
    /**
     * Sizes are those of uncompressed protobuf.
     *
     * @param isTotal whether it is that of the whole pipeline
     * @param joined the changes that end in the same record as an earlier one
     */
    public record Effect(
            List<RecordChange> changes, long bytesIn, long bytesOut, boolean isTotal, int joined) {
        public static final Effect NONE = new Effect(List.of(), 0, 0, false, 0);

        static Effect of(RecordSet before, RecordSet after, boolean isTotal) {
            return new Effect(
                    RecordPairing.of(before.records(), after.records()),
                    before.bytes(),
                    after.bytes(),
                    isTotal,
                    0);
        }

        /** Each line beside the record that a receiver has made it a part of. */
        static Effect ofLines(List<RecordSet> received) {
            List<ReplayRecord> records =
                    received.stream().flatMap(each -> each.records().stream()).toList();
            List<RecordChange> changes =
                    records.stream()
                            .flatMap(record ->
                                    lines(record)
                                            .map(line ->
                                                    new RecordChange(
                                                            Optional.of(line),
                                                            Optional.of(record))))
                            .toList();
            long bytes = received.stream().mapToLong(RecordSet::bytes).sum();
            return new Effect(changes, bytes, bytes, false, changes.size() - records.size());
        }

        private static Stream<ReplayRecord> lines(ReplayRecord record) {
            if (!(record.fields().at("body") instanceof Value.Text(String body))) {
                return Stream.of(record);
            }
            return Stream.of(body.split("\n", -1))
                    .map(line -> {
                        Map<String, Value> fields = new TreeMap<>(record.fields().entriesOrEmpty());
                        fields.put("body", Value.of(line));
                        return new ReplayRecord(record.id(), new Value.Mapping(fields));
                    });
        }

        public Stream<ReplayRecord> before() {
            return changes.stream().flatMap(each -> each.before().stream());
        }

        public Stream<ReplayRecord> after() {
            return changes.stream().flatMap(each -> each.after().stream());
        }

        /**
         * For the whole pipeline, a record that only gains resource attributes counts as unchanged.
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
            fields.put("recordsOut", Value.of(kinds.size() - dropped - joined));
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
     * @param items of the draft, with the processors that the sample has passed and the replay left
     *     out
     */
    static PipelineEffects of(Replay replay, List<PipelineItem> items, String pipeline) {
        List<Replay.Step> own =
                replay.steps().stream().filter(each -> each.pipeline().equals(pipeline)).toList();
        Effect total =
                total(
                        own.stream().filter(each -> !each.section().equals("receivers")).toList(),
                        pipeline);
        Pipelines topology = Pipelines.forReplay(replay.config());
        List<RecordSet> received =
                replay.steps().stream()
                        .filter(each ->
                                each.section().equals("receivers")
                                        && topology.downstream(each.pipeline()).contains(pipeline))
                        .map(Replay.Step::after)
                        .toList();
        Map<String, Effect> steps = new LinkedHashMap<>();
        Map<String, String> notPreviewed = new LinkedHashMap<>();
        for (PipelineItem item : items) {
            List<Replay.Step> parts =
                    own.stream()
                            .filter(each ->
                                    each.section().equals("processors")
                                            && item.processors().contains(each.id()))
                            .toList();
            Optional<String> skipped =
                    parts.stream().flatMap(each -> each.notRun().stream()).findFirst();
            if (item.processors().isEmpty() && !received.isEmpty()) {
                steps.put(item.id(), Effect.ofLines(received));
            } else if (parts.isEmpty() || skipped.isPresent()) {
                notPreviewed.put(item.id(), skipped.orElse("the sample was taken after it"));
            } else {
                steps.put(
                        item.id(),
                        Effect.of(parts.getFirst().before(), parts.getLast().after(), false));
            }
        }
        own.stream()
                .filter(each -> each.section().equals("exporters"))
                .forEach(step ->
                        behindConnector(replay, step)
                                .ifPresent(each -> steps.put("connectors::" + step.id(), each)));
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

    /** What the pipelines export that only this connector feeds. Counts are new records. */
    private static Optional<Effect> behindConnector(Replay replay, Replay.Step connector) {
        return end(replay, connector)
                .map(end ->
                        Effect.of(
                                OtlpSignal.ofPipeline(end.pipeline())
                                                .equals(OtlpSignal.ofPipeline(connector.pipeline()))
                                        ? connector.before()
                                        : RecordSet.EMPTY,
                                end.before(),
                                false));
    }

    /** Empty where the way branches, other data joins it, or it is a cycle. */
    private static Optional<Replay.Step> end(Replay replay, Replay.Step connector) {
        Pipelines topology = Pipelines.forReplay(replay.config());
        List<Replay.Step> exporters =
                replay.steps().stream().filter(each -> each.section().equals("exporters")).toList();
        List<Replay.Step> next =
                exporters.stream()
                        .filter(each ->
                                topology.get(each.pipeline()).receivers().contains(connector.id()))
                        .toList();
        boolean isOnlyWay =
                topology.isConnector(connector.id())
                        && next.size() == 1
                        && exporters.stream()
                                        .filter(each -> each.id().equals(connector.id()))
                                        .count()
                                == 1
                        && topology.get(next.getFirst().pipeline()).receivers().size() == 1
                        && !topology.downstream(next.getFirst().pipeline())
                                .contains(connector.pipeline());
        return isOnlyWay
                ? Optional.of(end(replay, next.getFirst()).orElse(next.getFirst()))
                : Optional.empty();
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
