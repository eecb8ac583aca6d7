package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.Optional;

/** What can be sent. */
public enum Signal implements LowerCaseEnum {
    METRICS,
    TRACES,
    LOGS;

    public static Optional<Signal> of(String text) {
        return Arrays.stream(values()).filter(signal -> signal.text().equals(text)).findFirst();
    }
}
