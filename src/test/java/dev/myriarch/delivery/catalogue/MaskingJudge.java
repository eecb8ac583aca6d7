package dev.myriarch.delivery.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares an exported record with the same one from a control pipeline, which has all steps but
 * the masks. It uses nothing of the catalogue.
 */
final class MaskingJudge {
    private static final String LINE = "/body/stringValue";

    private MaskingJudge() {}

    enum Fault {
        LOST,
        LEAKED,
        /** A line is no JSON any more, or fields have become text. */
        STRUCTURE_BROKEN,
        OTHER_VALUE_CHANGED,
        CLEAN_RECORD_CHANGED,
        SERIES_COLLIDE,
        SERIES_SPLIT,
        /** The table says "no", so it is outdated. */
        MASKED_BUT_NOT_LISTED
    }

    /**
     * @param needles empty for a record with nothing to mask
     */
    static Optional<Fault> judge(Value control, Value exported, List<String> needles) {
        Map<String, String> expected = leaves(control);
        Map<String, String> actual = leaves(exported);
        if (actual.isEmpty()) {
            return Optional.of(Fault.LOST);
        }
        if (needles.isEmpty()) {
            return actual.equals(expected)
                    ? Optional.empty()
                    : Optional.of(Fault.CLEAN_RECORD_CHANGED);
        }
        if (has(exported, needles)) {
            return Optional.of(Fault.LEAKED);
        }
        expected = withLineAsFields(expected);
        actual = withLineAsFields(actual);
        for (var leaf : expected.entrySet()) {
            String path = leaf.getKey();
            if (MaskingRecords.asJson(leaf.getValue()).isPresent()
                    && MaskingRecords.asJson(actual.getOrDefault(path, "{}")).isEmpty()) {
                return Optional.of(Fault.STRUCTURE_BROKEN);
            }
            if (needles.stream().noneMatch((path + leaf.getValue())::contains)
                    && !leaf.getValue().equals(actual.get(path))
                    && !isSameNestedNumber(path, leaf.getValue(), actual)
                    && !isPlantedNumber(leaf.getValue(), needles)) {
                return Optional.of(
                        path.contains("/body/") && !actual.containsKey(path)
                                ? Fault.STRUCTURE_BROKEN
                                : Fault.OTHER_VALUE_CHANGED);
            }
        }
        // A step of the team has missed its field, or the mask has withheld the record.
        return Optional.of(Fault.OTHER_VALUE_CHANGED)
                .filter(_ ->
                        count(exported, "ssn") > count(control, "ssn")
                                || count(exported, "withheld") > 0);
    }

    static boolean has(Value record, List<String> needles) {
        return needles.stream().anyMatch(leaves(record).toString()::contains);
    }

    /** The labels of the record's data point. */
    static Map<String, String> labels(Value record) {
        Map<String, String> labels = leaves(record);
        labels.keySet().removeIf(path -> !path.contains("/dataPoints/0/attributes/"));
        return labels;
    }

    /** Everything that identifies the series of the record's data point. */
    static Map<String, String> series(Value record) {
        Map<String, String> series = leaves(record);
        series.keySet().removeIf(path -> !path.contains("/attributes/"));
        return series;
    }

    private static int count(Value record, String word) {
        return Json.write(record).split(word, -1).length - 1;
    }

    private static boolean isPlantedNumber(String value, List<String> needles) {
        return value.matches("[\\d.]+E\\d+")
                && needles.stream().anyMatch(new BigDecimal(value).toPlainString()::contains);
    }

    /** The manual allows other types for the integers inside a map or list with a masked value. */
    private static boolean isSameNestedNumber(
            String path, String value, Map<String, String> actual) {
        // extract-message moves the priority of a syslog line out of such a map.
        if (!path.matches(".*/((kvlistValue|arrayValue)/.*|priority)/intValue")) {
            return false;
        }
        String other =
                actual.get(
                        path.replace(
                                "/intValue",
                                value.length() < 16 ? "/doubleValue" : "/stringValue"));
        return other != null && new BigDecimal(other).compareTo(new BigDecimal(value)) == 0;
    }

    private static Map<String, String> withLineAsFields(Map<String, String> leaves) {
        Map<String, String> result = new TreeMap<>();
        leaves.forEach((path, value) ->
                MaskingRecords.asJson(value)
                        .filter(_ -> path.endsWith(LINE))
                        .ifPresentOrElse(
                                fields -> collect(fields, path + "/json", result),
                                () -> result.put(path, value)));
        return result;
    }

    private static Map<String, String> leaves(Value record) {
        Map<String, String> leaves = new TreeMap<>();
        if (!(record instanceof Value.Null)) {
            collect(record, "", leaves);
        }
        return leaves;
    }

    /** Pairs are named by their key, because their order has no meaning. */
    private static void collect(Value value, String path, Map<String, String> leaves) {
        if (value.elementsOrEmpty().isEmpty() && value.entriesOrEmpty().isEmpty()) {
            String text = value instanceof Value.Text(String string) ? string : Json.write(value);
            leaves.put(
                    path,
                    path.endsWith("/bytesValue")
                            ? new String(Base64.getDecoder().decode(text), UTF_8)
                            : text);
        }
        value.entriesOrEmpty().forEach((key, each) -> collect(each, path + "/" + key, leaves));
        List<Value> elements = value.elementsOrEmpty();
        for (int index = 0; index < elements.size(); index++) {
            Value each = elements.get(index);
            if (each.at("key") instanceof Value.Text(String key)) {
                collect(each.at("value"), path + "/" + key, leaves);
            } else {
                collect(each, path + "/" + index, leaves);
            }
        }
    }
}
