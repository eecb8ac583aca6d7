package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.delivery.rollout.analysis.series.Series.Range;

/**
 * The items a second of one receiver around its change, summed over hosts. Their bursts cancel out,
 * so the sum shows a step that no single host does. Immutable.
 *
 * @param balance the hosts above their expected level, less those below it
 * @param expected the items after the change that are no step
 * @param control the items after the change, had each host followed its control group
 * @param squaredMargin the sum of the squares of each host's noise, in items
 */
public record StepSum(
        int hosts,
        int balance,
        double before,
        double after,
        Ends ends,
        Range expected,
        double control,
        double squaredMargin) {
    /** The items in the first and in the last report after the change. */
    public record Ends(double first, double last) {}

    /**
     * @param step must be measured
     * @param traffic the control group's factor
     */
    public static StepSum of(LevelStep step, Range factors, double traffic) {
        double before = step.before().mean();
        double closest = factors.closestTo(step.factor());
        double margin =
                before * Math.max(closest, (closest + step.factor()) / 2) * step.margin(closest);
        return new StepSum(
                1,
                Double.compare(step.factor(), closest),
                before,
                step.after().mean(),
                new Ends(
                        step.after().points().getFirst().value(),
                        step.after().points().getLast().value()),
                factors.times(Range.of(before)),
                before * traffic,
                margin * margin);
    }

    public StepSum plus(StepSum other) {
        return new StepSum(
                hosts + other.hosts,
                balance + other.balance,
                before + other.before,
                after + other.after,
                new Ends(ends.first + other.ends.first, ends.last + other.ends.last),
                new Range(
                        expected.low() + other.expected.low(),
                        expected.high() + other.expected.high()),
                control + other.control,
                squaredMargin + other.squaredMargin);
    }

    /**
     * Three quarters of the hosts must agree, because one large host can have a step of its own.
     */
    public boolean deviates(double tolerance) {
        double due = due();
        // A burst on all hosts at once rarely lasts from the first report to the last.
        boolean isThroughout =
                after < due
                        ? Math.max(ends.first, ends.last) < due - (due - after) / 3
                        : Math.min(ends.first, ends.last) > due + (after - due) / 3;
        return hosts > 1
                && isThroughout
                && 2 * (after < due ? -balance : balance) >= hosts
                && LevelStep.distance(after, due) > tolerance
                && Math.abs(after - due) > Math.sqrt(squaredMargin);
    }

    /** The factor by which it differs from what was expected. */
    public double deviation() {
        return after / due();
    }

    /** The control group can explain a deviation, and never causes one. */
    private double due() {
        return expected.times(Range.ONE.including(control / before)).closestTo(after);
    }
}
