package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.RecordField;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.otlp.OtlpRecords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proposes catalogue steps for a record, with values that match it. Pure. */
public final class RecordActions {
    /** Of a proposed value, in characters. */
    private static final int MAX_VALUE = 200;

    private static final int MAX_SEARCHED = 2000;

    /** The deepest nesting of a field that a step accepts. */
    private static final int MAX_DEPTH = 10;

    private static final Pattern HAS_EMAIL =
            Pattern.compile("[\\pL\\pN._%+-]@[\\pL\\pN.-]{1,253}\\.\\pL{2}");
    private static final Pattern LOGFMT =
            Pattern.compile("\\s*+[\\w.@/-]++=(\"[^\"]*+\"|\\S*+)\\s++[\\w.@/-]++=");

    private static final Pattern ACCESS_LOG =
            Pattern.compile("\\S++ \\S++ \\S++ \\[\\d\\d/\\w{3}/\\d{4}:[^]]++] \"");
    private static final Pattern SYSLOG =
            Pattern.compile(
                    "(\\w{3} [ \\d]\\d [\\d:]{8}|\\d{4}-\\d\\d-\\d\\dT\\S++) \\S++ [^\\s:]++: ");

    /** The fields that tell a kind of line best, the most specific first. */
    private static final List<String> KIND_FIELDS =
            List.of(
                    "http.route",
                    "url.path",
                    "http.path",
                    "http.target",
                    "route",
                    "path",
                    "uri",
                    "url",
                    "event",
                    "msg",
                    "message",
                    "MESSAGE");

    /** The same in a line that is not parsed. */
    private static final List<Pattern> KIND_TEXTS =
            Stream.concat(
                            Stream.of(
                                    "\\b(GET|HEAD|POST|PUT|PATCH|DELETE) /[^\\s?\"\\p{Cc}]*+[ ?\"]?"),
                            KIND_FIELDS.stream()
                                    .map(key ->
                                            "(\"%1$s\": ?|\\b%1$s=)(\"?/[^\\s?\"\\p{Cc}]*+[ ?\"]?|\"[^\"\\d\\p{Cc}]{3,}+\"?)"
                                                    .formatted(Pattern.quote(key))))
                    .map(Pattern::compile)
                    .toList();

    private RecordActions() {}

    /**
     * @param record as {@code OtlpRecords} flattens it
     */
    public static Value ofRecord(Value record) {
        List<PageObject> actions = new ArrayList<>();
        if (record.at("signal").equals(Value.of("metrics"))) {
            actions.add(dropMetric(EditForms.text(record.at("name"))));
        } else if (record.at("signal").equals(Value.of("traces"))) {
            Stream.concat(KIND_FIELDS.stream().map(key -> "attributes." + key), Stream.of("name"))
                    .flatMap(path -> dropSpans("Drop spans like this", record, path).stream())
                    .findFirst()
                    .ifPresent(actions::add);
        } else if (record.at("body") instanceof Value.Text(String line)) {
            actions.addAll(ofText(".", line));
            typicalText(line)
                    .ifPresent(text ->
                            actions.add(
                                    action(
                                            "Drop lines like this",
                                            "drop-logs-by-text",
                                            Map.of("text", text))));
        } else if (isLog(record)) {
            Map<String, Value> leaves = OtlpRecords.leaves(record);
            KIND_FIELDS.stream()
                    .flatMap(key -> Stream.of("body." + key, "attributes." + key))
                    .flatMap(path ->
                            fieldName(record, path)
                                    .flatMap(field ->
                                            dropSimilar(
                                                    field,
                                                    EditForms.text(
                                                            leaves.getOrDefault(
                                                                    path, Value.ofNull()))))
                                    .stream())
                    .findFirst()
                    .ifPresent(actions::add);
        }
        if (record.at("severityNumber") instanceof Value.Int(var number)
                && number.signum() > 0
                && number.intValue() < 9) {
            actions.add(action("Drop debug logs", "drop-debug-logs", Map.of()));
        }
        return PageObject.list(actions.stream());
    }

    /**
     * @param path as {@link OtlpRecords#leaves} names it
     */
    public static Value ofField(Value record, String path) {
        List<PageObject> actions = new ArrayList<>();
        if (record.at("signal").equals(Value.of("traces"))) {
            dropSpans("Drop spans with this value", record, path).ifPresent(actions::add);
            fieldName(record, path).ifPresent(field -> actions.add(maskField(field)));
        } else if (!isLog(record) && path.startsWith("attributes.")) {
            fieldName(record, path)
                    .ifPresent(label ->
                            actions.add(dropLabel(EditForms.text(record.at("name")), label)));
        }
        fieldName(record, path)
                .filter(_ -> isLog(record))
                .ifPresent(field -> {
                    Value value = OtlpRecords.leaves(record).getOrDefault(path, Value.ofNull());
                    String text = EditForms.text(value);
                    if (isTypable(text) && !(value instanceof Value.Sequence)) {
                        actions.add(
                                action(
                                        "Drop records with this value",
                                        "drop-logs-by-field",
                                        Map.of("field", field, "value", text)));
                    }
                    actions.add(maskField(field));
                    actions.add(
                            action("Delete this field", "delete-field", Map.of("field", field)));
                    if (value instanceof Value.Text && !path.startsWith("resource.")) {
                        actions.addAll(ofText(field, text));
                    }
                });
        return PageObject.list(actions.stream());
    }

    public static PageObject dropMetric(String name) {
        return action("Drop this metric", "drop-metrics", Map.of("names", listOf(name)));
    }

    /** Proposes no aggregation function: only the user knows whether the values can be added up. */
    public static PageObject dropLabel(String metric, String label) {
        return action(
                "Drop this label",
                "drop-metric-labels",
                Map.of("names", listOf(metric), "labels", listOf(label)));
    }

    private static Optional<PageObject> dropSpans(String title, Value span, String path) {
        Value value = OtlpRecords.leaves(span).getOrDefault(path, Value.ofNull());
        String text = EditForms.text(value);
        return (path.equals("name")
                        ? Optional.of(path)
                        : fieldName(span, path).filter(field -> !field.equals("name")))
                .filter(_ -> isTypable(text) && !(value instanceof Value.Sequence))
                .map(field -> action(title, "drop-spans", Map.of("field", field, "value", text)));
    }

    private static PageObject maskField(String field) {
        return action("Mask this field", "mask", Map.of("find", "", "fields", listOf(field)));
    }

    private static String listOf(String element) {
        return ParameterValues.text(Value.ofTexts(List.of(element)));
    }

    private static boolean isLog(Value record) {
        return record.at("signal").equals(Value.of("logs"));
    }

    /** The name by which a step finds the field at this path; empty if no step can. */
    private static Optional<String> fieldName(Value record, String path) {
        String[] parts = path.split("\\.", 2);
        if (parts.length < 2
                || !Set.of("body", "attributes", "resource").contains(parts[0])
                || !isTypable(parts[1])
                || parts[1].equals(".")
                || parts[1].split("\\.", -1).length > MAX_DEPTH) {
            return Optional.empty();
        }
        Value root = record.at(parts[0]);
        return Optional.of(parts[1])
                .filter(name ->
                        parts[0].equals("resource")
                                ? root.entriesOrEmpty().containsKey(name)
                                : new RecordField(name).isIn(root));
    }

    private static List<PageObject> ofText(String field, String text) {
        List<PageObject> actions = new ArrayList<>();
        if (text.stripLeading().startsWith("{")) {
            actions.add(action("Parse JSON", "parse-json", Map.of("field", field)));
        } else if (ACCESS_LOG.matcher(text).lookingAt()) {
            actions.add(action("Parse access log", "parse-access-log", Map.of("field", field)));
        } else if (SYSLOG.matcher(text).lookingAt()) {
            actions.add(action("Parse syslog", "parse-syslog", Map.of("field", field)));
        } else if (LOGFMT.matcher(text).lookingAt()) {
            actions.add(action("Parse logfmt", "parse-logfmt", Map.of("field", field)));
        }
        if (HAS_EMAIL.matcher(text).find()) {
            actions.add(action("Mask email addresses", "mask", Map.of("find", "emails")));
        }
        return actions;
    }

    /**
     * A path is compared whole: {@code /api/v} of {@code /api/v1/health} would match every request.
     */
    private static Optional<PageObject> dropSimilar(String field, String value) {
        Optional<String> typical =
                isTypable(value) && !value.contains(" ") ? Optional.of(value) : typicalText(value);
        return typical.map(text ->
                action(
                        "Drop lines like this",
                        "drop-logs-by-field",
                        Map.of(
                                "field",
                                field,
                                "value",
                                text,
                                "match",
                                text.equals(value) ? "equals" : "contains")));
    }

    /** A request or message, or else the longest part without numbers and addresses, which vary. */
    private static Optional<String> typicalText(String line) {
        String start = Ellipsis.prefix(line, MAX_SEARCHED);
        return Stream.concat(
                        KIND_TEXTS.stream()
                                .flatMap(each -> each.matcher(start).results().limit(1))
                                .map(MatchResult::group),
                        Stream.of(start.split("(?<![\\w.@-])[\\w.-]*[\\d@][\\w.@-]*|\\p{Cc}", -1))
                                .map(String::strip)
                                .filter(each -> each.codePoints().anyMatch(Character::isLetter))
                                .sorted(Comparator.comparingInt(each -> -each.length())))
                .map(each ->
                        each.codePoints()
                                .limit(MAX_VALUE)
                                .filter(point -> Character.getType(point) != Character.SURROGATE)
                                .mapToObj(Character::toString)
                                .collect(Collectors.joining()))
                .findFirst();
    }

    private static boolean isTypable(String text) {
        return !text.isBlank()
                && text.length() <= MAX_VALUE
                && text.chars().noneMatch(Character::isISOControl);
    }

    private static PageObject action(String title, String entry, Map<String, String> values) {
        return new PageObject()
                .with("title", title)
                .with("entry", entry)
                .with("values", Value.ofTexts(new TreeMap<>(values)));
    }
}
