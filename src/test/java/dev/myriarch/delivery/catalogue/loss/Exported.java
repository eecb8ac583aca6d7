package dev.myriarch.delivery.catalogue.loss;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;

/**
 * A log record, span or metric as a backend got it.
 *
 * @param id from {@link Traffic}; empty for other data
 * @param content the item and its resource, without what differs between two runs
 */
record Exported(String id, Value resource, Value item, String content) {
    static final int WARN = 13;
    static final int ERROR = 17;
    static final String COUNTER = "counted.errors";

    private static final Set<String> VARYING = Set.of("observedTimeUnixNano", "traceState");

    /** From an OTLP request in JSON. */
    static List<Exported> allOf(Value request) {
        List<Exported> all = new ArrayList<>();
        for (Value resource :
                children(request, "resourceLogs", "resourceSpans", "resourceMetrics")) {
            for (Value scope : children(resource, "scopeLogs", "scopeSpans", "scopeMetrics")) {
                children(scope, "logRecords", "spans", "metrics")
                        .forEach(item -> all.add(of(resource.at("resource"), item)));
            }
        }
        return all;
    }

    static Exported of(Value resource, Value item) {
        String content = Json.write(normalized(item)) + Json.write(normalized(resource));
        Matcher id = Traffic.ID.matcher(content);
        return new Exported(id.find() ? id.group() : "", resource, item, content);
    }

    long severity() {
        return item.at("severityNumber") instanceof Value.Int number
                ? number.value().longValue()
                : 0;
    }

    String name() {
        return item.at("name") instanceof Value.Text text ? text.value() : "";
    }

    private static List<Value> children(Value parent, String... keys) {
        return List.of(keys).stream()
                .flatMap(key -> parent.at(key).elementsOrEmpty().stream())
                .toList();
    }

    /** Sorts attributes and fields, because a parser returns them in any order. */
    private static Value normalized(Value value) {
        if (value instanceof Value.Sequence sequence) {
            return new Value.Sequence(
                    sequence.elements().stream()
                            .sorted(
                                    Comparator.comparing(each ->
                                            each.at("key") instanceof Value.Text key
                                                    ? key.value()
                                                    : ""))
                            .map(Exported::normalized)
                            .toList());
        }
        if (value instanceof Value.Mapping mapping) {
            Map<String, Value> entries = new TreeMap<>();
            mapping.entries().forEach((key, each) -> entries.put(key, normalized(each)));
            entries.keySet().removeAll(VARYING);
            return new Value.Mapping(entries);
        }
        return value;
    }
}
