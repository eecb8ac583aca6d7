package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.pipeline.masking.MaskDiff;
import dev.myriarch.myrctl.pipeline.masking.MaskSettings;
import dev.myriarch.myrctl.pipeline.masking.RecordTexts;
import dev.myriarch.myrctl.pipeline.masking.ValueIndex;
import dev.myriarch.myrctl.pipeline.masking.ValueRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values that the masks of replays have replaced, to keep them out of reports. Immutable. */
public final class MaskedValues {
    public static final String STAND_IN = "[MASKED]";

    private final List<MaskStep> steps;
    private final ValueIndex index;

    /** A record that is dropped before the mask has other values of the same shape. */
    private final List<Pattern> shapes;

    /**
     * One mask in one pipeline.
     *
     * @param values each with the records in which it was masked, as far as they have an ID
     */
    record MaskStep(Replay.Step step, MaskSettings settings, boolean hasMatched, Map<String, Set<ReplayRecord.Id>> values) {}

    private MaskedValues(List<MaskStep> steps) {
        Set<String> values = new HashSet<>();
        steps.forEach(each -> values.addAll(each.values().keySet()));
        this.steps = steps;
        this.index = new ValueIndex(values);
        this.shapes = ValueRules.SHAPES.stream().filter(shape -> values.stream().anyMatch(shape.asMatchPredicate())).toList();
    }

    public static MaskedValues of(Replay... replays) {
        List<MaskStep> steps = new ArrayList<>();
        for (Replay replay : replays) {
            for (Replay.Step step : replay.steps()) {
                if (step.section().equals("processors")) {
                    MaskSettings.of(step.id(), replay.config().at("processors").at(step.id()))
                            .ifPresent(settings -> steps.add(observe(step, settings)));
                }
            }
        }
        return new MaskedValues(steps);
    }

    private static MaskStep observe(Replay.Step step, MaskSettings settings) {
        Map<String, Set<ReplayRecord.Id>> values = new HashMap<>();
        boolean hasMatched = false;
        List<RecordChange> changes =
                step.before().equals(step.after())
                        ? List.of()
                        : RecordPairing.of(step.before().completeRecords(), step.after().completeRecords());
        for (RecordChange change : changes) {
            if (change.kind() == RecordChange.Kind.CHANGED) {
                ReplayRecord before = change.before().orElseThrow();
                Value after = change.after().orElseThrow().fields();
                for (String value : MaskDiff.of(settings, before.fields(), after)) {
                    before.id().ifPresent(values.computeIfAbsent(value, _ -> new HashSet<>())::add);
                }
                hasMatched = hasMatched || !values.isEmpty() || MaskDiff.addsReplacement(settings, before.fields(), after);
            }
        }
        return new MaskStep(step, settings, hasMatched, values);
    }

    MaskedValues plus(MaskedValues other) {
        return new MaskedValues(Stream.concat(steps.stream(), other.steps.stream()).toList());
    }

    List<MaskStep> steps() {
        return steps;
    }

    /** The masks that replaced a value which this text of an exported record still has. */
    Stream<MaskStep> survivingIn(RecordTexts.Text text, Optional<ReplayRecord.Id> record) {
        return index.find(text.text()).stream()
                .map(ValueIndex.Match::value)
                .filter(ValueRules::isSearched)
                .flatMap(value ->
                        steps.stream().filter(step -> {
                            Set<ReplayRecord.Id> origins = step.values().get(value);
                            return origins != null
                                    && (ValueRules.isDistinctive(value)
                                            || (!text.isKey() && record.filter(origins::contains).isPresent()));
                        }));
    }

    /**
     * A message with a stand-in for each value. Values of up to three characters stay, because they
     * would match its counts. Call it before a text is shortened.
     */
    public String hide(String message) {
        return hide(message, ValueRules.MIN_LENGTH);
    }

    /** A text from a record, such as the name of a field, without values of any length. */
    String hideAll(String text) {
        return hide(text, 1);
    }

    /** A record or a part of it, without values of any length. */
    public Value hideData(Value data) {
        return switch (data) {
            case Value _ when steps.isEmpty() -> data;
            case Value.Sequence(List<Value> elements) -> new Value.Sequence(elements.stream().map(this::hideData).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> hidden = new LinkedHashMap<>();
                entries.forEach((key, entry) -> hidden.put(hideAll(key), hideData(entry)));
                yield new Value.Mapping(hidden);
            }
            case Value scalar -> hideScalar(scalar);
        };
    }

    private Value hideScalar(Value scalar) {
        String text = RecordTexts.text(scalar);
        // JSON has many ways to escape a value.
        Value parsed = text.contains("\\") ? RecordTexts.parsed(scalar) : scalar;
        Value inner = parsed.equals(scalar) ? parsed : hideData(parsed);
        String hidden = hideAll(inner.equals(parsed) ? text : Json.write(inner));
        return hidden.equals(text) ? scalar : Value.of(hidden);
    }

    private String hide(String text, int minLength) {
        StringBuilder hidden = new StringBuilder();
        int end = 0;
        for (ValueIndex.Match match : index.find(text)) {
            if (match.value().length() >= minLength) {
                if (match.start() >= end) {
                    hidden.append(text, end, match.start()).append(STAND_IN);
                }
                end = Math.max(end, match.end());
            }
        }
        String result = hidden.append(text, end, text.length()).toString();
        for (Pattern shape : shapes) {
            result = shape.matcher(result).replaceAll(STAND_IN);
        }
        return result;
    }
}
