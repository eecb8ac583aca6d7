package dev.myriarch.delivery.rollout.analysis.series;

/** Separates a receiver's usual traffic from its bursts, which would dominate a mean. Pure. */
public final class Bursts {
    /** A report above this multiple of the usual level has a burst. */
    private static final double FACTOR = 3;

    /** Interquartile ranges above the upper quartile at which Tukey's far outliers begin. */
    private static final double FENCE = 3;

    private Bursts() {}

    /** A merged report dilutes its burst, so a baseline also loses its far outliers. */
    public static Series removeFrom(Series baseline) {
        if (hasIdleReports(baseline)) {
            return baseline;
        }
        Series rest = removeFrom(baseline, baseline);
        double upper = quartile(rest, 3);
        return atMost(rest, upper + FENCE * (upper - quartile(rest, 1)));
    }

    /** The usual level is the baseline's lower quartile, because bursts can fill much of it. */
    public static Series removeFrom(Series series, Series baseline) {
        return hasIdleReports(baseline) ? series : atMost(series, FACTOR * quartile(baseline, 1));
    }

    /** Detects intermittent traffic, as from a job or a scrape, whose peaks are not bursts. */
    private static boolean hasIdleReports(Series baseline) {
        return baseline.isEmpty() || baseline.longestAtMost(0) > 0;
    }

    private static double quartile(Series series, int number) {
        double[] sorted =
                series.points().stream().mapToDouble(Series.Point::value).sorted().toArray();
        return sorted[number * (sorted.length - 1) / 4];
    }

    private static Series atMost(Series series, double limit) {
        return new Series(series.points().stream().filter(each -> each.value() <= limit).toList());
    }
}
