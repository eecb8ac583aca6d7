package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.AgentLogEntryView;
import dev.myriarch.platform.gen.view.SampledRecordView;
import dev.myriarch.platform.gen.view.ViewValues;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** An entry of {@code myrctl logs}, in one line. */
public final class LogLine {
    private static final DateTimeFormatter MILLIS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private LogLine() {}

    public static String of(AgentLogEntryView entry) {
        String component = entry.componentId();
        long count = entry.count();
        return plain(
                "%s %-7s %s%s%s"
                        .formatted(
                                seconds(entry.time()),
                                entry.severity(),
                                component.isEmpty()
                                        ? ""
                                        : "[%s %s] ".formatted(entry.componentKind(), component),
                                entry.message().strip().replaceAll("[\\t\\r\\n]+", " "),
                                count > 1
                                        ? " (%d times since %s)"
                                                .formatted(count, seconds(entry.firstTime()))
                                        : ""));
    }

    /** A line of a debug log, with its attributes but not their place in the collector's source. */
    public static String ofRecord(SampledRecordView item) {
        Value record = item.record();
        Map<String, String> scope = attributes(item.scope());
        String component = scope.getOrDefault("otelcol.component.id", "");
        long nanos = Long.parseUnsignedLong(ViewValues.text(record.at("timeUnixNano")));
        StringBuilder line =
                new StringBuilder(
                        "%s %-5s "
                                .formatted(
                                        MILLIS.format(Instant.EPOCH.plusNanos(nanos)),
                                        ViewValues.text(record.at("severityText"))));
        if (!component.isEmpty()) {
            line.append(
                    "[%s %s] "
                            .formatted(
                                    scope.getOrDefault("otelcol.component.kind", ""), component));
        }
        line.append(text(record.at("body")));
        attributes(record)
                .forEach((key, value) -> {
                    if (!key.startsWith("code.")) {
                        line.append(' ').append(key).append('=').append(value);
                    }
                });
        return plain(line.toString().replaceAll("[\\t\\r\\n]+", " "));
    }

    private static Map<String, String> attributes(Value owner) {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (Value pair : owner.at("attributes").elementsOrEmpty()) {
            attributes.put(ViewValues.text(pair.at("key")), text(pair.at("value")));
        }
        return attributes;
    }

    /** An OTLP value has one field, which is named after its type. */
    private static String text(Value value) {
        if (value.at("arrayValue") instanceof Value.Mapping list) {
            return list.at("values").elementsOrEmpty().stream()
                    .map(LogLine::text)
                    .toList()
                    .toString();
        }
        return value.entriesOrEmpty().values().stream()
                .findFirst()
                .map(ViewValues::text)
                .orElse("");
    }

    private static String seconds(String time) {
        return time.replaceFirst("\\.\\d+Z$", "Z");
    }
}
