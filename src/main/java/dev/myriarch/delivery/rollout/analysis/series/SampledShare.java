package dev.myriarch.delivery.rollout.analysis.series;

/**
 * A share that is estimated from a random sample. Immutable.
 *
 * @param value from 0 to 1
 * @param records the size of an independent sample that is as precise; more than zero
 */
public record SampledShare(double value, double records) {
    /**
     * Records come in bursts of one kind. Where the reports differ by more than random sampling
     * explains, the sample counts as that much smaller (a quasi-binomial estimate).
     *
     * @param reports the matching records and the sampled ones of each report; not empty
     */
    public static SampledShare withSpreadOf(Series reports) {
        SampledShare plain = of(reports);
        double variance = plain.value * (1 - plain.value);
        double spread = 0;
        for (Series.Point each : reports.points()) {
            spread += each.base() * Math.pow(each.value() - plain.value, 2);
        }
        double expected = variance * (reports.points().size() - 1);
        return expected > 0 && spread > expected
                ? new SampledShare(plain.value, plain.records * expected / spread)
                : plain;
    }

    /** A report can fall between the two counters of one batch, so the mean is limited. */
    public static SampledShare of(Series reports) {
        return new SampledShare(Math.clamp(reports.mean(), 0, 1), reports.base());
    }

    /** By how many standard deviations two shares differ: the root of a G-test's statistic. */
    public double distanceTo(SampledShare other) {
        double pooled = (value * records + other.value * other.records) / (records + other.records);
        return Math.sqrt(Math.max(0, 2 * (deviance(pooled) + other.deviance(pooled))));
    }

    private double deviance(double pooled) {
        return records * (term(value, pooled) + term(1 - value, 1 - pooled));
    }

    private static double term(double observed, double expected) {
        return observed > 0 && expected > 0 ? observed * Math.log(observed / expected) : 0;
    }
}
