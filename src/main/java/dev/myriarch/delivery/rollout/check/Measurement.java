package dev.myriarch.delivery.rollout.check;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The figures behind a {@link CheckFinding}, on one host.
 *
 * @param factor by which the judged series differs from what was expected; 1 for a loss
 * @param series oldest first
 */
public record Measurement(
        Unit unit,
        double before,
        double after,
        double factor,
        Instant changedAt,
        List<Point> series) {
    public Measurement {
        series = List.copyOf(series);
    }

    public enum Unit {
        ITEMS_PER_SECOND,
        PERCENT,
        QUEUE_SIZE,
        BYTES,
        CORES;

        /** Text in the database and the API: lower case. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * @param control the mean of unchanged agents in the same period
     */
    public record Point(Instant at, double changed, Optional<Double> control) {}
}
