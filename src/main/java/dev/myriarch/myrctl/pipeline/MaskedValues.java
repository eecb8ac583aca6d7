package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.myrctl.pipeline.masking.MaskDiff;
import dev.myriarch.myrctl.pipeline.masking.MaskSettings;
import dev.myriarch.myrctl.pipeline.masking.RecordTexts;
import dev.myriarch.myrctl.pipeline.masking.ValueIndex;
import dev.myriarch.myrctl.pipeline.masking.ValueRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values that the masks of replays have replaced, to keep them out of reports. Immutable. */
public final class MaskedValues {
    public static final String STAND_IN = "[MASKED]";
    private static final String REDACTED = "[REDACTED]";
    private static final Pattern JSON_SCALAR =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(?:\\[(?:MASKED|REDACTED)]|[-+.\\w])++");

    private final List<MaskStep> steps;
    private final List<ValueIndex> indexes;

    /**
     * Patterns for the kinds of masked values, such as email addresses. They also hide such values
     * in records that were dropped before the mask.
     */
    private final List<Pattern> shapes;

    /**
     * One mask in one pipeline.
     *
     * @param values each with the records in which it was masked, as far as they have an ID
     * @param withheld all values of the records that it could not search; most are harmless
     */
    record MaskStep(
            Replay.Step step,
            MaskSettings settings,
            boolean hasMatched,
            Map<String, Set<ReplayRecord.Id>> values,
            Set<String> withheld,
            int withheldRecords) {}

    /** A copy of a value that a mask replaced. */
    record Survivor(MaskStep mask, ValueIndex.Match copy) {}

    private MaskedValues(List<MaskStep> steps, List<ValueIndex> indexes, List<Pattern> shapes) {
        this.steps = steps;
        this.indexes = indexes;
        this.shapes = shapes;
    }

    private static MaskedValues ofSteps(List<MaskStep> steps) {
        Set<String> values = new HashSet<>();
        steps.forEach(each -> values.addAll(each.values().keySet()));
        steps.forEach(each -> values.addAll(each.withheld()));
        return new MaskedValues(
                steps,
                values.isEmpty() ? List.of() : List.of(new ValueIndex(values)),
                ValueRules.SHAPES.stream()
                        .filter(shape -> values.stream().anyMatch(shape.asMatchPredicate()))
                        .toList());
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
        return ofSteps(steps);
    }

    /** Replaces each copy of the secrets, except of those that can occur by chance. */
    public static UnaryOperator<Value> redactingCopies(List<String> secrets) {
        var index = new ValueIndex(secrets.stream().filter(ValueRules::isDistinctive).toList());
        var values = new MaskedValues(List.of(), List.of(index), List.of());
        return data -> values.hideData(data, REDACTED);
    }

    private static MaskStep observe(Replay.Step step, MaskSettings settings) {
        Map<String, Set<ReplayRecord.Id>> values = new HashMap<>();
        Set<String> withheld = new HashSet<>();
        int withheldRecords = 0;
        boolean hasMatched = false;
        List<RecordChange> changes =
                step.before().equals(step.after())
                        ? List.of()
                        : RecordPairing.of(
                                step.before().completeRecords(), step.after().completeRecords());
        for (RecordChange change : changes) {
            if (change.kind() == RecordChange.Kind.CHANGED) {
                ReplayRecord before = change.before().orElseThrow();
                Value after = change.after().orElseThrow().fields();
                Set<String> replaced = MaskDiff.of(settings, before.fields(), after);
                if (withheldParts(after) > withheldParts(before.fields())) {
                    withheldRecords++;
                    withheld.addAll(replaced);
                } else {
                    replaced.forEach(value ->
                            before.id()
                                    .ifPresent(
                                            values.computeIfAbsent(value, _ -> new HashSet<>(2))
                                                    ::add));
                }
                hasMatched =
                        hasMatched
                                || !replaced.isEmpty()
                                || MaskDiff.addsReplacement(settings, before.fields(), after);
            }
        }
        return new MaskStep(step, settings, hasMatched, values, withheld, withheldRecords);
    }

    /** A record, its resource, its scope and each event are withheld separately. */
    private static long withheldParts(Value record) {
        return RecordTexts.of(record).stream()
                .filter(each -> each.isKey() && each.text().equals(MaskNames.WITHHELD))
                .count();
    }

    MaskedValues plus(MaskedValues other) {
        return new MaskedValues(
                concat(steps, other.steps),
                concat(indexes, other.indexes),
                concat(shapes, other.shapes));
    }

    private static <T> List<T> concat(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }

    private List<ValueIndex.Match> find(String text) {
        List<ValueIndex.Match> matches = new ArrayList<>();
        indexes.forEach(each -> matches.addAll(each.find(text)));
        return matches;
    }

    List<MaskStep> steps() {
        return steps;
    }

    /** The masks that replaced a value which this text of an exported record still has. */
    Stream<Survivor> survivingIn(RecordTexts.Text text, Optional<ReplayRecord.Id> record) {
        Optional<ReplayRecord.Id> sameRecord = record.filter(_ -> !text.isKey());
        return find(text.text()).stream()
                .filter(copy -> ValueRules.isSearched(copy.value()))
                .flatMap(copy ->
                        steps.stream()
                                .filter(step -> hasMasked(step, copy.value(), sameRecord))
                                .map(step -> new Survivor(step, copy)));
    }

    /** A value that can occur by chance counts only in the record in which it was masked. */
    private static boolean hasMasked(
            MaskStep step, String value, Optional<ReplayRecord.Id> record) {
        Set<ReplayRecord.Id> origins = step.values().get(value);
        return origins != null
                && (ValueRules.isDistinctive(value)
                        || record.filter(origins::contains).isPresent());
    }

    /**
     * A message with a stand-in for each value. Values of up to three characters stay, because they
     * would match its counts. Call it before a text is shortened.
     */
    public String hide(String message) {
        return hide(message, ValueRules.MIN_LENGTH, STAND_IN);
    }

    /** A field without masked values and without secrets. */
    Value redact(String name, Value data, SecretRedactor redactor) {
        return redactWith(data, redactor, (each, value) -> each.redactData(name, value));
    }

    /** The same for a text that quotes a record, such as the name of a field. */
    public String redact(String text, SecretRedactor redactor) {
        return RecordTexts.text(
                redactWith(
                        Value.of(text),
                        redactor,
                        (each, value) -> Value.of(each.redactMessage(RecordTexts.text(value)))));
    }

    /**
     * Values and secrets are both found in the original, because a stand-in for one can replace the
     * text by which the other is recognized.
     */
    private Value redactWith(
            Value data,
            SecretRedactor redactor,
            BiFunction<SecretRedactor, Value, Value> redaction) {
        List<String> secrets = new ArrayList<>();
        Value redacted =
                redaction.apply(redactor.reportingTo(each -> secrets.add(each.text())), data);
        Value hidden = hideData(data);
        if (hidden.equals(data)) {
            return redacted;
        }
        if (redacted.equals(data)) {
            return hidden;
        }
        var both =
                new MaskedValues(steps, concat(indexes, List.of(new ValueIndex(secrets))), shapes);
        // The redactor would take any other stand-in for a secret.
        return redaction.apply(redactor, both.hideData(data, REDACTED));
    }

    /** A record or a part of it, without values of any length. */
    public Value hideData(Value data) {
        return hideData(data, STAND_IN);
    }

    private Value hideData(Value data, String standIn) {
        return switch (data) {
            case Value _ when indexes.isEmpty() -> data;
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(
                            elements.stream().map(each -> hideData(each, standIn)).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> hidden = new LinkedHashMap<>();
                entries.forEach((key, entry) ->
                        hidden.put(hide(key, 1, standIn), hideData(entry, standIn)));
                yield new Value.Mapping(hidden);
            }
            case Value scalar -> hideScalar(scalar, standIn);
        };
    }

    private Value hideScalar(Value scalar, String standIn) {
        String text = RecordTexts.text(scalar);
        // JSON has many ways to escape a value.
        Value parsed = text.contains("\\") ? RecordTexts.parsed(scalar) : scalar;
        Value inner = parsed.equals(scalar) ? parsed : hideData(parsed, standIn);
        String hidden = hide(inner.equals(parsed) ? text : Json.write(inner), 1, standIn);
        if (hidden.equals(text)) {
            return scalar;
        }
        boolean isJson = !RecordTexts.parsed(scalar).equals(scalar);
        return Value.of(isJson ? quoteStandIns(hidden, standIn) : hidden);
    }

    /** Keeps JSON valid in which a stand-in has replaced a number. */
    private static String quoteStandIns(String json, String standIn) {
        return JSON_SCALAR
                .matcher(json)
                .replaceAll(each ->
                        !each.group().startsWith("\"") && each.group().contains(standIn)
                                ? "\"$0\""
                                : "$0");
    }

    private String hide(String text, int minLength, String standIn) {
        List<ValueIndex.Match> matches = find(text);
        shapes.stream()
                .flatMap(shape -> shape.matcher(text).results())
                .forEach(each ->
                        matches.add(new ValueIndex.Match(each.start(), each.end(), each.group())));
        matches.sort(Comparator.comparingInt(ValueIndex.Match::start));
        StringBuilder hidden = new StringBuilder();
        int copied = 0;
        for (ValueIndex.Match match : matches) {
            if (match.value().length() >= minLength) {
                if (match.start() >= copied) {
                    hidden.append(text, copied, match.start()).append(standIn);
                }
                copied = Math.max(copied, match.end());
            }
        }
        return hidden.append(text, copied, text.length()).toString();
    }
}
