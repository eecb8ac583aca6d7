package dev.myriarch.delivery.rollout.check;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The figures behind a {@link CheckFinding}, on one host.
 *
 * @param factor by which the judged series differs from what was expected; 1 for a loss or a queue
 * @param series oldest first
 * @param effect present if the finding compares a component with its declarations
 */
public record Measurement(
        Unit unit,
        double before,
        double after,
        double factor,
        Instant changedAt,
        List<Point> series,
        Optional<Effect> effect) {
    /** A deviation that gets this many times worse than the accepted one is a new question. */
    private static final double ACCEPTED_RANGE = 3;

    public Measurement {
        series = List.copyOf(series);
    }

    public Measurement(
            Unit unit,
            double before,
            double after,
            double factor,
            Instant changedAt,
            List<Point> series) {
        this(unit, before, after, factor, changedAt, series, Optional.empty());
    }

    /**
     * What a declaration has to include to match the finding.
     *
     * @param component the finding's own, or the processor that causes an exporter's finding
     */
    public record Effect(ComponentRef component, double factor) {}

    /** Whether an operator who has accepted these figures has accepted the other ones too. */
    boolean covers(Measurement other) {
        if (factor == 1) {
            return other.after <= after * ACCEPTED_RANGE;
        }
        // An accepted fall of a tenth does not accept one of two thirds.
        double repeated = Math.pow(factor, ACCEPTED_RANGE);
        return factor < 1
                ? other.factor >= Math.max(repeated, factor / ACCEPTED_RANGE)
                : other.factor <= Math.min(repeated, factor * ACCEPTED_RANGE);
    }

    Measurement withSeries(List<Point> points) {
        return new Measurement(unit, before, after, factor, changedAt, points, effect);
    }

    public enum Unit implements LowerCaseEnum {
        ITEMS_PER_SECOND,
        PERCENT,
        QUEUE_SIZE,
        BYTES,
        CORES,
        BYTES_PER_SECOND
    }

    /**
     * @param control the mean of unchanged agents in the same period
     */
    public record Point(Instant at, double changed, Optional<Double> control) {}
}
