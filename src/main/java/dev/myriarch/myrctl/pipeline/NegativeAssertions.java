package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the negative assertions that hold without proving anything: {@code notContains} patterns,
 * and null fields in {@code contains} patterns. Either the input never had the value, or the output
 * has it in a form that the pattern does not match.
 *
 * @param input what the receivers emitted, and the lines of files as they are written
 * @param output what the expectation's exporter got
 */
record NegativeAssertions(Expectation expectation, CapturedData input, CapturedData output) {
    private static final int MAX_VALUE_LENGTH = 120;

    /** A scalar of a record or pattern. Lists add no key. */
    private record Field(List<String> keys, Value value) {
        static Stream<Field> all(Value value) {
            return below(List.of(), value);
        }

        private static Stream<Field> below(List<String> keys, Value value) {
            if (!value.entriesOrEmpty().isEmpty()) {
                return value.entriesOrEmpty().entrySet().stream()
                        .flatMap(entry ->
                                below(
                                        Stream.concat(keys.stream(), Stream.of(entry.getKey()))
                                                .toList(),
                                        entry.getValue()));
            }
            return value.elementsOrEmpty().isEmpty()
                    ? Stream.of(new Field(keys, value))
                    : value.elementsOrEmpty().stream().flatMap(each -> below(keys, each));
        }

        String name() {
            return String.join(".", keys);
        }

        boolean isNull() {
            return value instanceof Value.Null;
        }

        boolean isAtOrBelow(Field other) {
            return keys.size() >= other.keys.size()
                    && keys.subList(0, other.keys.size()).equals(other.keys);
        }

        /** With its key, so that {@code password=x} is found after a parser has split it. */
        boolean resembles(String text) {
            String key = keys.isEmpty() ? "" : keys.getLast();
            return LooseSearch.occurs(text, key + " " + RecordPatterns.text(value));
        }

        String shown() {
            return "%s: %s".formatted(place(), abbreviated(value));
        }

        /** As OTTL writes it, so that a key with a dot differs from nested keys. */
        String place() {
            return keys.getFirst()
                    + keys.stream()
                            .skip(1)
                            .map(key -> "[" + Json.write(Value.of(key)) + "]")
                            .collect(Collectors.joining());
        }
    }

    /** Whether the input is needed to check this expectation. */
    static boolean existIn(Expectation expectation) {
        return !expectation.notContains().isEmpty()
                || expectation.contains().stream().flatMap(Field::all).anyMatch(Field::isNull);
    }

    /**
     * Assertions that fail get no warning.
     *
     * @param hasUnreadInput whether a receiver left out an input because of its path
     */
    List<String> warnings(boolean hasUnreadInput) {
        List<String> warnings = new ArrayList<>();
        for (Value pattern : expectation.notContains()) {
            if (output.find(pattern).isEmpty()) {
                notContains(pattern)
                        .ifPresent(text ->
                                warnings.add(
                                        "notContains %s %s".formatted(abbreviated(pattern), text)));
            }
        }
        for (Value pattern : expectation.contains()) {
            if (!output.matching(pattern).isEmpty()) {
                Field.all(pattern)
                        .filter(Field::isNull)
                        .forEach(field ->
                                absent(pattern, field)
                                        .ifPresent(text ->
                                                warnings.add(
                                                        "%s: null %s"
                                                                .formatted(field.place(), text))));
            }
        }
        boolean isCounted = expectation.count().isPresent() || expectation.golden();
        if (!expectation.notContains().isEmpty()
                && !isCounted
                && (output.entries().isEmpty() || hasUnreadInput)) {
            warnings.add(
                    "notContains proves nothing, because %s; if that is intended, add count: %d"
                            .formatted(
                                    hasUnreadInput ? "an input is not read" : "no record arrived",
                                    output.entries().size()));
        }
        return warnings.stream().map(each -> expectation.exporter() + ": " + each).toList();
    }

    private Optional<String> notContains(Value pattern) {
        Optional<Field> kept =
                output.records().stream().flatMap(each -> keptValue(pattern, each)).findFirst();
        if (!input.find(pattern).isEmpty()) {
            return kept.map(field ->
                    "holds, but the output has the value in %s; if that is intended, add this field to contains"
                            .formatted(field.shown()));
        }
        return Optional.of(
                "cannot fail: it does not match the input either%s. %s"
                        .formatted(
                                kept.map(field -> ", and the output has " + field.shown())
                                        .orElse(""),
                                pattern instanceof Value.Text
                                        ? "Put this text into the input; it is no regular expression"
                                        : "A map needs equal keys, values and types; a text pattern matches a part of any field"));
    }

    /** Where a record has the pattern's values, if it has all of them in some form or field. */
    private Stream<Field> keptValue(Value pattern, Value record) {
        List<Field> fields = Field.all(record).toList();
        List<Optional<Field>> found =
                Field.all(pattern)
                        .filter(wanted -> !wanted.isNull() && !fields.contains(wanted))
                        .map(wanted -> RecordPatterns.text(wanted.value()))
                        .map(text ->
                                fields.stream()
                                        .filter(each ->
                                                each.resembles(text) && !isExpected(each, text))
                                        .findFirst())
                        .toList();
        return found.stream().allMatch(Optional::isPresent)
                ? found.stream().flatMap(Optional::stream)
                : Stream.empty();
    }

    /** Whether {@code contains} asks for this field with the value, as after a rename. */
    private boolean isExpected(Field field, String text) {
        return expectation.contains().stream()
                .flatMap(Field::all)
                .anyMatch(each ->
                        each.keys().isEmpty()
                                ? each.resembles(text)
                                        && RecordPatterns.isFound(each.value(), field.value())
                                : each.keys().equals(field.keys())
                                        && RecordPatterns.matches(each.value(), field.value()));
    }

    /** One record without the field satisfies {@code contains}, whatever the others have. */
    private Optional<String> absent(Value pattern, Field field) {
        Optional<Field> kept =
                output.matching(withoutNulls(pattern)).stream()
                        .flatMap(Field::all)
                        .filter(each -> !each.isNull() && isFormOf(each, field))
                        .filter(each ->
                                expectation.contains().stream()
                                        .flatMap(Field::all)
                                        .noneMatch(each::equals))
                        .findFirst();
        if (input.records().stream().flatMap(Field::all).anyMatch(in -> in.isAtOrBelow(field))) {
            return kept.map(each ->
                    "holds for one record, but the output has %s; add fields that identify the record, or use notContains"
                            .formatted(each.shown()));
        }
        return Optional.of(
                "cannot fail: no record of the input has this field%s. Put the field into the input, or use notContains with its value"
                        .formatted(
                                kept.map(each -> ", and the output has " + each.shown())
                                        .orElse("")));
    }

    /** The field itself, its name with dots for nesting, or its key in a map that became text. */
    private static boolean isFormOf(Field actual, Field field) {
        return actual.isAtOrBelow(field)
                || actual.name().equals(field.name())
                || (field.isAtOrBelow(actual)
                        && RecordPatterns.text(actual.value()).contains(field.keys().getLast()));
    }

    private static Value withoutNulls(Value pattern) {
        if (pattern instanceof Value.Sequence(List<Value> elements)) {
            return new Value.Sequence(
                    elements.stream().map(NegativeAssertions::withoutNulls).toList());
        }
        if (!(pattern instanceof Value.Mapping(Map<String, Value> entries))) {
            return pattern;
        }
        Map<String, Value> kept = new LinkedHashMap<>();
        entries.forEach((key, value) -> kept.put(key, withoutNulls(value)));
        kept.values().removeIf(Value.Null.class::isInstance);
        return new Value.Mapping(kept);
    }

    private static String abbreviated(Value value) {
        return Ellipsis.inMiddle(Json.write(value), MAX_VALUE_LENGTH);
    }
}
