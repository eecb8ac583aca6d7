package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.delivery.edit.draft.RecordActions;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.otlp.OtlpRecords;
import dev.myriarch.myrctl.pipeline.RecordChange;
import dev.myriarch.myrctl.pipeline.ReplayRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The records before and after a step, as the page lists them. Every text in them is untrusted. */
public record RecordRows(PipelineEffects.Effect effect) {
    private static final int MAX_SUMMARY_LENGTH = 300;

    /**
     * The indexes of the rows with this outcome, and with the text in a field's name or value.
     *
     * @param isAfterOnly whether to search only the result, which shows that a value is gone
     */
    public List<Integer> find(Optional<String> outcome, String text, boolean isAfterOnly) {
        String wanted = text.toLowerCase(Locale.ROOT);
        List<RecordChange> changes = effect.changes();
        return IntStream.range(0, changes.size())
                .filter(index ->
                        outcome.isEmpty() || outcome.get().equals(outcome(changes.get(index))))
                .filter(index ->
                        wanted.isEmpty()
                                || contains(changes.get(index).after(), wanted)
                                || (!isAfterOnly && contains(changes.get(index).before(), wanted)))
                .boxed()
                .toList();
    }

    /** Ranks the metrics of the data points after the step. */
    public Stream<PageObject> metrics() {
        return MetricRanking.of(effect.after().map(ReplayRecord::fields));
    }

    private static boolean contains(Optional<ReplayRecord> record, String wanted) {
        return record.stream()
                .flatMap(RecordRows::fields)
                .anyMatch(field ->
                        (field.getKey() + "=" + text(field.getValue()))
                                .toLowerCase(Locale.ROOT)
                                .contains(wanted));
    }

    private String outcome(RecordChange change) {
        return switch (effect.kind(change)) {
            case UNCHANGED -> "same";
            case CHANGED -> "changed";
            case DROPPED -> "dropped";
            case ADDED -> "added";
        };
    }

    public Value row(int index) {
        RecordChange change = effect.changes().get(index);
        Map<String, String> marks =
                change.fields().stream()
                        .collect(
                                Collectors.toMap(
                                        RecordChange.Field::name, RecordChange.Field::change));
        Map<String, Value> row = new TreeMap<>();
        row.put("index", Value.of(index));
        row.put("outcome", Value.of(outcome(change)));
        change.before().ifPresent(each -> row.put("before", view(each, marks)));
        change.after().ifPresent(each -> row.put("after", view(each, marks)));
        return new Value.Mapping(row);
    }

    private static Value view(ReplayRecord record, Map<String, String> marks) {
        List<Value> shown = new ArrayList<>();
        fields(record)
                .forEach(each -> {
                    Map<String, String> field =
                            new TreeMap<>(
                                    Map.of("name", each.getKey(), "value", text(each.getValue())));
                    Optional.ofNullable(marks.get(each.getKey()))
                            .ifPresent(mark -> field.put("change", mark));
                    shown.add(Value.ofTexts(field));
                });
        return new Value.Mapping(
                Map.of(
                        "summary",
                        Value.of(summary(record.fields())),
                        "fields",
                        new Value.Sequence(shown)));
    }

    private static String summary(Value record) {
        List<String> keys =
                record.at("body") instanceof Value.Null
                        ? List.of("name", "value", "attributes")
                        : List.of("body");
        String line =
                keys.stream()
                        .map(record::at)
                        .filter(each -> !(each instanceof Value.Null))
                        .map(RecordRows::text)
                        .collect(Collectors.joining(" "));
        return Ellipsis.inMiddle(line, MAX_SUMMARY_LENGTH).replaceAll("\\R", " ");
    }

    /** The body first, and what records share last. */
    private static Stream<Map.Entry<String, Value>> fields(ReplayRecord record) {
        return OtlpRecords.leaves(record.fields()).entrySet().stream()
                .filter(each -> !each.getKey().equals("signal"))
                .sorted(Comparator.comparingInt(each -> rank(each.getKey())));
    }

    private static int rank(String field) {
        if (field.startsWith("body") || field.equals("name")) {
            return 0;
        }
        return field.startsWith("resource") || field.startsWith("scope") ? 2 : 1;
    }

    static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : Json.write(value);
    }

    /** Those of the whole record, then those of each field with its name. */
    public static Value actions(ReplayRecord record) {
        List<Value> actions =
                new ArrayList<>(RecordActions.ofRecord(record.fields()).elementsOrEmpty());
        for (String name : fields(record).map(Map.Entry::getKey).toList()) {
            for (Value action : RecordActions.ofField(record.fields(), name).elementsOrEmpty()) {
                Map<String, Value> named = new TreeMap<>(action.entriesOrEmpty());
                named.put("field", Value.of(name));
                actions.add(new Value.Mapping(named));
            }
        }
        return new Value.Sequence(actions);
    }
}
