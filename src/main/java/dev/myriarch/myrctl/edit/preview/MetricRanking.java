package dev.myriarch.myrctl.edit.preview;

import dev.myriarch.delivery.edit.draft.PageObject;
import dev.myriarch.delivery.edit.draft.RecordActions;
import dev.myriarch.lib.base.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The metrics with the most series, and their labels with the most values. Pure. */
final class MetricRanking {
    private static final int MAX_METRICS = 10;
    private static final int MAX_LABELS = 5;

    private MetricRanking() {}

    static Stream<PageObject> of(Stream<Value> records) {
        Map<String, Set<Series>> metrics = new TreeMap<>();
        records.filter(each -> each.at("signal").equals(Value.of("metrics")))
                .forEach(point ->
                        metrics.computeIfAbsent(
                                        RecordRows.text(point.at("name")), _ -> new HashSet<>())
                                .add(
                                        new Series(
                                                point.at("resource"),
                                                point.at("scope"),
                                                point.at("attributes"))));
        return largest(metrics, MAX_METRICS)
                .map(each ->
                        counted(each)
                                .with("drop", RecordActions.dropMetric(each.getKey()).toValue())
                                .with("labels", labels(each.getKey(), each.getValue())));
    }

    private record Series(Value resource, Value scope, Value labels) {}

    private static Stream<PageObject> labels(String metric, Set<Series> series) {
        Map<String, Set<Value>> labels = new TreeMap<>();
        for (Series each : series) {
            each.labels()
                    .entriesOrEmpty()
                    .forEach((name, value) ->
                            labels.computeIfAbsent(name, _ -> new HashSet<>()).add(value));
        }
        return largest(labels, MAX_LABELS)
                .map(each ->
                        counted(each)
                                .with(
                                        "drop",
                                        RecordActions.dropLabel(metric, each.getKey()).toValue()));
    }

    private static <T> Stream<Map.Entry<String, Set<T>>> largest(
            Map<String, Set<T>> sets, int max) {
        return sets.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
                .limit(max);
    }

    private static <T> PageObject counted(Map.Entry<String, Set<T>> set) {
        return new PageObject()
                .with("name", set.getKey())
                .with("count", Value.of(set.getValue().size()));
    }
}
