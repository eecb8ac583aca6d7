package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What one exporter must and must not get, as {@link RecordPatterns}.
 *
 * @param count of log records, spans and data points together
 * @param golden whether its records are compared with the test's golden file
 */
public record Expectation(
        String exporter,
        Optional<Integer> count,
        List<Value> contains,
        List<Value> notContains,
        boolean golden) {
    private static final int MAX_RECORDS_SHOWN = 5;

    public Expectation {
        contains = List.copyOf(contains);
        notContains = List.copyOf(notContains);
    }

    /** A paragraph for each assertion that {@code output} does not meet. */
    List<String> failures(CapturedData output) {
        List<Value> records = output.records();
        List<String> failures = new ArrayList<>();
        if (count.filter(wanted -> wanted != records.size()).isPresent()) {
            failures.add(
                    "%s got %s, expected %d\n%s"
                            .formatted(
                                    exporter,
                                    Plural.of(records.size(), "record"),
                                    count.get(),
                                    listed(records)));
        }
        for (Value pattern : contains) {
            if (output.matching(pattern).isEmpty()) {
                failures.add(
                        "%s got no record with %s\n%s"
                                .formatted(
                                        exporter, Json.write(pattern), missing(pattern, records)));
            }
        }
        for (Value pattern : notContains) {
            List<Value> found = output.find(pattern);
            if (!found.isEmpty()) {
                failures.add(
                        "%s must not get %s, but got\n%s"
                                .formatted(exporter, Json.write(pattern), listed(found)));
            }
        }
        return failures;
    }

    private static String missing(Value pattern, List<Value> records) {
        if (pattern instanceof Value.Text || records.isEmpty()) {
            return listed(records);
        }
        Map<String, Value> wanted = OtlpRecords.leaves(pattern);
        Value closest =
                Collections.max(
                        records,
                        Comparator.comparingDouble(
                                each -> similarity(wanted, OtlpRecords.leaves(each))));
        String expected = yaml(overlay(closest, pattern));
        String actual = yaml(closest);
        boolean lookAlike = normalized(expected).equals(normalized(actual));
        return "--- expected\n+++ closest record\n"
                + (lookAlike
                        ? LineDiff.hunks(escaped(expected), escaped(actual))
                        : LineDiff.hunks(expected, actual));
    }

    private static String normalized(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** Shows a no-break space or a combining accent. */
    private static String escaped(String text) {
        return text.codePoints()
                .mapToObj(
                        each -> each < 0x80 ? Character.toString(each) : "<U+%04X>".formatted(each))
                .collect(Collectors.joining());
    }

    /** Each field adds the share of its value that is equal from the start. */
    private static double similarity(Map<String, Value> wanted, Map<String, Value> actual) {
        return wanted.entrySet().stream()
                .mapToDouble(field -> {
                    char[] expected = Json.write(field.getValue()).toCharArray();
                    int difference =
                            Arrays.mismatch(
                                    expected,
                                    Json.write(actual.getOrDefault(field.getKey(), Value.ofNull()))
                                            .toCharArray());
                    return difference < 0 ? 1 : difference / (expected.length + 1.0);
                })
                .sum();
    }

    /** The record as it would be if it matched. */
    private static Value overlay(Value actual, Value pattern) {
        if (RecordPatterns.matches(pattern, actual)
                || !(pattern instanceof Value.Mapping(Map<String, Value> entries))) {
            return RecordPatterns.matches(pattern, actual) ? actual : pattern;
        }
        Map<String, Value> fields = new TreeMap<>(actual.entriesOrEmpty());
        entries.forEach((key, value) -> fields.put(key, overlay(actual.at(key), value)));
        fields.values().removeIf(Value.Null.class::isInstance);
        return new Value.Mapping(fields);
    }

    private static String listed(List<Value> records) {
        int more = records.size() - MAX_RECORDS_SHOWN;
        return records.isEmpty()
                ? ""
                : yaml(new Value.Sequence(records.stream().limit(MAX_RECORDS_SHOWN).toList()))
                                .indent(2)
                        + (more > 0 ? "  … and %d more\n".formatted(more) : "");
    }

    static String yaml(Value value) {
        return new String(CanonicalYaml.write(value), StandardCharsets.UTF_8);
    }
}
