package dev.myriarch.delivery.catalogue;

import java.util.List;

/** Where {@link MaskingRecords} can plant a value, in the words of the {@link MaskingTable}. */
enum MaskingPlace {
    TEXT_LINE("A line of text", "logs"),
    JSON_LINE("A line of JSON, at any depth", "logs"),
    LOGFMT_LINE("A line of logfmt", "logs"),
    BODY("A body of maps and lists", "logs"),
    LOG_ATTRIBUTE("Attributes of a log record, with their maps and lists", "logs"),
    SPAN_ATTRIBUTE("Attributes of a span", "traces"),
    EVENT_ATTRIBUTE("Attributes of a span event", "traces"),
    RESOURCE("Attributes of a resource", "logs", "traces", "metrics"),
    SCOPE("Attributes of a scope", "logs", "traces", "metrics"),
    LABEL("Labels of a data point", "metrics"),
    KEY("The key of an attribute", "logs", "traces"),
    LOG_EVENT_NAME("Event name of a log record", "logs"),
    SEVERITY_TEXT("Severity text", "logs"),
    SPAN_NAME("Name of a span", "traces"),
    EVENT_NAME("Name of a span event", "traces"),
    STATUS("Status message", "traces"),
    TRACE_STATE("Trace state", "traces"),
    LINK("Attributes of a span link", "traces"),
    EXEMPLAR("Attributes of an exemplar", "metrics"),
    METRIC_NAME("Name of a metric", "metrics"),
    SCOPE_NAME("Name of a scope", "logs"),
    BYTES("A value of the type bytes", "logs");

    private final String words;
    private final List<String> signals;

    MaskingPlace(String words, String... signals) {
        this.words = words;
        this.signals = List.of(signals);
    }

    String words() {
        return words;
    }

    List<String> signals() {
        return signals;
    }
}
