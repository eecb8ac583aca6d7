package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpItem;
import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.myrctl.collector.SettingPath;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Numbers log records and spans, so that a replay can follow them through a collector. The number
 * is in {@code droppedAttributesCount}, which components copy and do not read; an attribute would
 * change what they deduplicate, hash or delete. Data points have no such field. One thread marks;
 * afterwards any thread may read.
 */
final class RecordMarks {
    private static final String FIELD = "droppedAttributesCount";
    private static final int FIRST = 1_000_000_000;

    /** What sample-logs chooses by: a random number, or a hash with the observed time. */
    private static final Pattern DRAW =
            Pattern.compile(
                    "(?<=Substring\\()(?:UUID\\(\\)|SHA256\\(Concat\\(\\[[^]]*+], \" \"\\)\\))(?=,)");

    private final List<Mark> marks = new ArrayList<>();
    private final boolean isEnabled;

    private record Mark(ReplayRecord.Id id, Value replaced) {}

    /** A request as it is without a replay, and the ID of each of its items. */
    record Unmarked(Value request, List<Optional<ReplayRecord.Id>> ids) {}

    /** Marks nothing for a configuration whose OTTL uses the field. */
    RecordMarks(Value config) {
        this.isEnabled =
                Stream.of("processors", "connectors")
                        .flatMap(section ->
                                Pipelines.forReplay(config).used(section).stream()
                                        .map(config.at(section)::at))
                        .noneMatch(each -> Json.write(each).contains("dropped_attributes_count"));
    }

    /**
     * Makes the entry sample-logs choose by a hash of the record's number. With random choices, two
     * replays would differ in most records, whatever was changed between them.
     */
    Value withRepeatableSampling(Value config) {
        return isEnabled
                ? SettingPath.ROOT.rewrite(
                        config, (path, value) -> Optional.of(repeatable(path.steps(), value)))
                : config;
    }

    private static Value repeatable(List<String> path, Value value) {
        if (path.size() < 2
                || !path.get(1).startsWith("filter/sample-logs")
                || !(value instanceof Value.Text(String condition))) {
            return value;
        }
        // The processor's ID keeps two samplers independent.
        String hash =
                "SHA256(Concat([log.dropped_attributes_count, %s], \"/\"))"
                        .formatted(path.get(1).hashCode());
        return Value.of(DRAW.matcher(condition).replaceAll(hash));
    }

    List<Value> mark(String input, int numbering, List<Value> requests) {
        int start = marks.size();
        Function<OtlpItem, Optional<Value>> next =
                item -> {
                    Value number = Value.of((long) FIRST + marks.size());
                    marks.add(
                            new Mark(
                                    new ReplayRecord.Id(input, numbering, marks.size() - start),
                                    item.record().at(FIELD)));
                    return Optional.of(with(item.record(), number));
                };
        return requests.stream()
                .map(request ->
                        isEnabled && !OtlpSignal.of(request).contains(OtlpSignal.METRICS)
                                ? OtlpItem.rewrite(request, next).orElse(request)
                                : request)
                .toList();
    }

    Unmarked unmark(Value request) {
        List<Optional<ReplayRecord.Id>> ids = new ArrayList<>();
        Optional<Value> restored =
                OtlpItem.rewrite(
                        request,
                        item -> {
                            Optional<Mark> mark = find(item.record().at(FIELD));
                            ids.add(mark.map(Mark::id));
                            return Optional.of(
                                    mark.map(each -> with(item.record(), each.replaced()))
                                            .orElse(item.record()));
                        });
        return new Unmarked(restored.orElse(request), ids);
    }

    private Optional<Mark> find(Value field) {
        long index =
                field instanceof Value.Int(BigInteger number) ? number.longValue() - FIRST : -1;
        return index >= 0 && index < marks.size()
                ? Optional.of(marks.get((int) index))
                : Optional.empty();
    }

    /** A collector leaves out a count of zero. */
    private static Value with(Value record, Value count) {
        Map<String, Value> fields = new LinkedHashMap<>(record.entriesOrEmpty());
        if (count instanceof Value.Null || count.equals(Value.of(0))) {
            fields.remove(FIELD);
        } else {
            fields.put(FIELD, count);
        }
        return new Value.Mapping(fields);
    }
}
