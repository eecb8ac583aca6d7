package dev.myriarch.lib.otlp;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The signals, with the names of their three nested lists in OTLP JSON. */
public enum OtlpSignal implements LowerCaseEnum {
    LOGS("resourceLogs", "scopeLogs", "logRecords"),
    METRICS("resourceMetrics", "scopeMetrics", "metrics"),
    TRACES("resourceSpans", "scopeSpans", "spans");

    final String resources;
    final String scopes;
    final String items;

    OtlpSignal(String resources, String scopes, String items) {
        this.resources = resources;
        this.scopes = scopes;
        this.items = items;
    }

    /** The signal of a pipeline such as {@code logs/app}. */
    public static Optional<OtlpSignal> ofPipeline(String id) {
        return Stream.of(values())
                .filter(signal -> (id + "/").startsWith(signal.text() + "/"))
                .findFirst();
    }

    /** The signals that an export request has. */
    public static List<OtlpSignal> of(Value request) {
        return Stream.of(values())
                .filter(signal -> request.entriesOrEmpty().containsKey(signal.resources))
                .toList();
    }
}
