package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.delivery.rollout.analysis.series.Series.Range;

/**
 * The factors of one receiver around its change, summed over hosts. Their noise cancels out, so the
 * sum shows a step that no single host does. Each host counts alike, because a sum of items would
 * be as noisy as its largest host. Immutable.
 *
 * @param balance the hosts above their expected level, less those below it
 * @param before items a second, as is {@code after}
 * @param expected the factors that are no step
 * @param control the factors of each host's control group
 * @param squaredMargin the squares of each host's noise
 */
public record StepSum(
        int hosts,
        int balance,
        double before,
        double after,
        Factors factors,
        Range expected,
        double control,
        double squaredMargin) {
    /** Clamps a host's deviation from its expected level, so that it cannot outweigh the others. */
    private static final Range MAX_DEVIATION = new Range(0.5, 2);

    /** Hosts have a part of their noise in common, so more hosts than this do not reduce it. */
    private static final double MAX_INDEPENDENT = 9;

    /** The factors of all reports after the change, of the first report, and of the last. */
    public record Factors(double all, double first, double last) {}

    /**
     * @param step must be measured
     * @param traffic the control group's factor
     */
    public static StepSum of(LevelStep step, Range expected, double traffic) {
        double before = step.before().mean();
        double closest = expected.closestTo(step.factor());
        Range counted = MAX_DEVIATION.times(Range.of(closest));
        double factor = counted.closestTo(step.factor());
        double margin = Math.max(closest, (closest + factor) / 2) * step.margin(closest);
        return new StepSum(
                1,
                Double.compare(step.factor(), closest),
                before,
                step.after().mean(),
                new Factors(
                        factor,
                        counted.closestTo(step.after().points().getFirst().value() / before),
                        counted.closestTo(step.after().points().getLast().value() / before)),
                expected,
                MAX_DEVIATION.closestTo(traffic),
                margin * margin);
    }

    public StepSum plus(StepSum other) {
        return new StepSum(
                hosts + other.hosts,
                balance + other.balance,
                before + other.before,
                after + other.after,
                new Factors(
                        factors.all + other.factors.all,
                        factors.first + other.factors.first,
                        factors.last + other.factors.last),
                new Range(
                        expected.low() + other.expected.low(),
                        expected.high() + other.expected.high()),
                control + other.control,
                squaredMargin + other.squaredMargin);
    }

    /** Three quarters of the hosts must agree, because a host can have a step of its own. */
    public boolean deviates(double tolerance) {
        double due = due();
        double excess = factors.all - due;
        // A burst on all hosts at once rarely lasts from the first report to the last.
        boolean isThroughout =
                excess < 0
                        ? Math.max(factors.first, factors.last) < due + excess / 3
                        : Math.min(factors.first, factors.last) > due + excess / 3;
        return hosts > 1
                && isThroughout
                && 2 * (excess < 0 ? -balance : balance) >= hosts
                && LevelStep.distance(factors.all, due) > tolerance
                && excess * excess > squaredMargin * Math.max(1, hosts / MAX_INDEPENDENT);
    }

    public double meanFactor() {
        return factors.all / hosts;
    }

    /** The factor by which it differs from what was expected. */
    public double deviation() {
        return factors.all / due();
    }

    /**
     * The expected factor closest to the measured one. The control group only widens the expected
     * range, so it can excuse a deviation but never cause one.
     */
    private double due() {
        return expected.times(Range.ONE.including(control / hosts)).closestTo(factors.all);
    }
}
