package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.RecordField.Location;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Replaces the placeholders of the entry that counts logs. Pure. */
public final class CountTemplate {
    public static final String ENTRY = "count-logs";

    private static final String QUEUE_BATCH_TIMEOUT =
            """
            # Waiting records count against the queue. The default of 10 requests would block the logs.
                sizer: items
                queue_size: 200000
                batch:
                  flush_timeout\
            """;

    private CountTemplate() {}

    /**
     * @param hasQueueBatch whether all collectors have the successor of the batch processor
     * @throws MyriarchException if a field's name does not suit a label
     */
    public static String expand(String config, Map<String, Value> values, boolean hasQueueBatch) {
        List<String> labels =
                values.getOrDefault("labels", Value.ofNull()).textsOrEmpty().stream()
                        .distinct()
                        .toList();
        String attributes =
                labels.stream()
                        .map(CountTemplate::attribute)
                        .collect(Collectors.joining(", ", "[", "]"));
        return config.replace(
                        "<metric>", FlowYaml.flowElement(ParameterValues.text(values, "metric")))
                .replace("<labels>", attributes)
                .replace("<batch>", hasQueueBatch ? "queue_batch" : "batch")
                .replace("<timeout>", hasQueueBatch ? QUEUE_BATCH_TIMEOUT : "timeout")
                .lines()
                .flatMap(line ->
                        line.contains("<label>")
                                ? labels.stream().flatMap(label -> atEachLocation(line, label))
                                : Stream.of(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String attribute(String label) {
        if (!label.matches("[\\w.@/-]+")) {
            throw new MyriarchException(
                    ErrorCode.VALIDATION_FAILED,
                    "the field %s can't be a label; first give it a name of letters, digits, dots and underscores with rename-field"
                            .formatted(Quote.of(label)));
        }
        return "{key: \"%s\"}".formatted(label);
    }

    private static Stream<String> atEachLocation(String line, String label) {
        String named = line.replace("<label>", RecordField.quote(label));
        List<Location> locations = RecordMatch.locations("logs", new RecordField(label));
        return locations.stream()
                .map(each ->
                        named.replace("<field>", each.path()).replace("<guard and>", each.guard()))
                .distinct();
    }
}
