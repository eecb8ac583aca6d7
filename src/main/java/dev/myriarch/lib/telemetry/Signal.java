package dev.myriarch.lib.telemetry;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What can be sent. */
public enum Signal {
    METRICS,
    TRACES,
    LOGS;

    /** As in settings, metrics and the path of the receiver. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Signal> of(String text) {
        return Arrays.stream(values()).filter(signal -> signal.text().equals(text)).findFirst();
    }
}
