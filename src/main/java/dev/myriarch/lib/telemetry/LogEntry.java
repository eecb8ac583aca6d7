package dev.myriarch.lib.telemetry;

import dev.myriarch.lib.base.Span;
import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A line of the log.
 *
 * @param span during which it was written
 */
public record LogEntry(
        Instant time,
        Severity severity,
        String text,
        Map<String, Value> attributes,
        Optional<Span.Context> span) {
    public LogEntry {
        attributes = Map.copyOf(attributes);
    }

    /** The words of our logs with the numbers that OpenTelemetry gives them. */
    public enum Severity {
        DEBUG(5),
        INFO(9),
        WARN(13),
        ERROR(17);

        private final int number;

        Severity(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }
    }
}
