package dev.myriarch.fleet.dataflow;

import java.util.Locale;
import java.util.Optional;

/** A type of telemetry. */
public enum FlowSignal {
    LOGS,
    METRICS,
    TRACES,
    PROFILES;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** As in pipeline names and the API. */
    public String text() {
        return text;
    }

    public static Optional<FlowSignal> parse(String text) {
        for (FlowSignal signal : values()) {
            if (signal.text.equals(text)) {
                return Optional.of(signal);
            }
        }
        return Optional.empty();
    }
}
