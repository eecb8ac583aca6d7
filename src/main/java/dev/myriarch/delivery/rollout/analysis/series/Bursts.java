package dev.myriarch.delivery.rollout.analysis.series;

import java.util.Comparator;
import java.util.List;

/** Separates a receiver's usual traffic from its bursts, which would dominate a mean. Pure. */
public final class Bursts {
    /** A report above this multiple of the usual level has a burst. */
    private static final double FACTOR = 3;

    private Bursts() {}

    /** A job or scrape, whose baseline has idle reports, stays whole. */
    public static Series removeFrom(Series series, Series baseline) {
        double limit = FACTOR * usual(baseline);
        return new Series(series.points().stream().filter(each -> each.value() <= limit).toList());
    }

    /** The lower quartile, because merged reports spread bursts over much of a baseline. */
    private static double usual(Series baseline) {
        List<Series.Point> sorted =
                baseline.points().stream()
                        .sorted(Comparator.comparingDouble(Series.Point::value))
                        .toList();
        return sorted.isEmpty() || sorted.getFirst().value() == 0
                ? Double.POSITIVE_INFINITY
                : sorted.get(sorted.size() / 4).value();
    }
}
