package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.generated.Pipelines.Source;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What happens to a fleet whatever is rolled out, between five minutes before the commit and ten
 * minutes after it.
 *
 * @param rebootAt when the collector of one host restarts on its own
 * @param chronicLoss the share of its exports that one host in ten has always lost
 * @param movedShare of a listener's senders, which go to other hosts when its collector restarts
 * @param hasOldWarning a processor has always been logging a warning
 */
record Disturbances(
        Optional<Shift> shift,
        Optional<Outage> outage,
        OptionalDouble rebootAt,
        double chronicLoss,
        double movedShare,
        boolean hasOldWarning) {
    static final Disturbances NONE =
            new Disturbances(
                    Optional.empty(), Optional.empty(), OptionalDouble.empty(), 0, 0, false);

    /**
     * The traffic of all hosts changes at once.
     *
     * @param origin of the one source that does; -1 for all
     */
    record Shift(int origin, double from, double to, double factor) {}

    /**
     * @param isRetried exporters queue their items; otherwise they drop them
     */
    record Outage(String exporter, double from, double to, boolean isRetried) {}

    static Disturbances draw(Draws draws, Pipelines pipelines) {
        double shiftAt = draws.between(-300, 600);
        Shift shift =
                new Shift(
                        draws.chance(0.5) ? -1 : draws.below(pipelines.sources().size()),
                        shiftAt,
                        shiftAt + draws.logBetween(120, 7_200),
                        draws.logBetween(0.2, 5));
        double outageAt = draws.between(-300, 600);
        Outage outage =
                new Outage(
                        draws.oneOf(draws.oneOf(pipelines.routes()).exporters()),
                        outageAt,
                        outageAt + draws.logBetween(5, 90),
                        draws.chance(0.7));
        return new Disturbances(
                draws.chance(0.2) ? Optional.of(shift) : Optional.empty(),
                draws.chance(0.2) ? Optional.of(outage) : Optional.empty(),
                draws.chance(0.1)
                        ? OptionalDouble.of(draws.between(-300, 600))
                        : OptionalDouble.empty(),
                draws.chance(0.05) ? draws.logBetween(0.02, 0.3) : 0,
                draws.chance(0.15) ? draws.between(0.3, 0.95) : 0,
                draws.chance(0.2));
    }

    double factor(Source source, double time) {
        return shift.filter(each -> each.origin < 0 || each.origin == source.origin())
                .filter(each -> each.from <= time && time < each.to)
                .filter(_ -> source.traffic().shape() != Traffic.Shape.SCRAPE)
                .map(Shift::factor)
                .orElse(1.0);
    }

    /** A renamed exporter has the same backend. */
    Optional<Outage> outageOf(String exporter, double time) {
        return outage.filter(
                each -> each.from <= time && time < each.to && exporter.startsWith(each.exporter));
    }
}
