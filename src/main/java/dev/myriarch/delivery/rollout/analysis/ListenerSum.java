package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Comparison.Deviation;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The items that all agents of a fleet receive. A restart closes connections, and a load balancer
 * gives them to other hosts, so only this sum shows whether a listener's items are lost. Pure.
 *
 * @param agents how many are summed
 * @param change items a second, from the period before to the period after
 * @param deviating the part of that change on changed agents that deviate in the same direction
 * @param noise the largest change that the sum had without a cause
 * @param scatter the change that the other agents could add up to by chance
 * @param isFleetWide most agents are changed and deviate, and the sum is unlike every level that it
 *     had before
 */
record ListenerSum(
        int agents,
        double change,
        double deviating,
        double noise,
        double scatter,
        boolean isFleetWide) {
    /** Standard deviations of the sum of the other agents' changes. */
    private static final double DEVIATIONS = 3;

    /** Periods before the change from which the noise is estimated. */
    private static final int PERIODS = 6;

    /** So few periods, of merged samples, show only a part of the sum's range. */
    private static final double MARGIN = 1.5;

    enum Movement {
        /** The sum changes with the agent. */
        NONE,
        /** The sum varies by more than the agent's deviation. */
        UNKNOWN,
        /** The sum holds. */
        MOVED
    }

    /**
     * Only agents count that have reported in both periods of the deviation. One that is restarting
     * has a gap in its reports, and counts with its level just before the second period.
     */
    static ListenerSum of(List<ControlGroup.Sample> fleet, SeriesKey metric, Deviation own) {
        long length = own.after().to() - own.after().from();
        List<Series.Period> periods = new ArrayList<>();
        for (long end = own.before().to(); periods.size() < PERIODS; end -= length) {
            periods.add(new Series.Period(end - length, end));
        }
        double[] earlier = new double[PERIODS];
        int agents = 0;
        double change = 0;
        double level = 0;
        double majority = 0;
        double deviating = 0;
        double variance = 0;
        for (ControlGroup.Sample sample : fleet) {
            for (ControlGroup.Peer peer : sample.peers()) {
                Series series = peer.all().series(metric);
                Series before = series.over(own.before());
                Series after = series.within(own.after());
                if (after.isEmpty()) {
                    long from = own.after().from();
                    after = series.over(new Series.Period(from - length, from));
                }
                if (before.isEmpty() || after.isEmpty()) {
                    continue;
                }
                agents++;
                double difference = sample.weight() * (after.mean() - before.mean());
                change += difference;
                level += sample.weight() * after.mean();
                if (peer.isChanged()
                        && (difference < 0) == own.isFall()
                        && !Comparison.isAlike(before.mean(), after.mean())
                        && hasSteppedSinceItsChange(peer, metric, after, own)) {
                    deviating += difference;
                    majority += sample.weight();
                } else {
                    majority -= before.mean() > 0 ? sample.weight() : 0;
                    variance += difference * difference;
                }
                for (int index = 0; index < PERIODS; index++) {
                    Series part = series.over(periods.get(index));
                    earlier[index] += sample.weight() * (part.isEmpty() ? before : part).mean();
                }
            }
        }
        DoubleSummaryStatistics range = Arrays.stream(earlier).summaryStatistics();
        double counting = Math.sqrt(range.getAverage() * 1000 / (double) length);
        boolean isBeyondRange =
                own.isFall()
                        ? (level + counting) * Comparison.ALIKE < range.getMin()
                        : level > (range.getMax() + counting) * Comparison.ALIKE;
        return new ListenerSum(
                agents,
                change,
                Math.abs(deviating),
                MARGIN * (range.getMax() - range.getMin() + counting),
                DEVIATIONS * Math.sqrt(variance),
                majority > 0 && isBeyondRange);
    }

    /**
     * An agent that was at this level before its own change has followed the fleet's traffic,
     * unless it ran an earlier change then.
     */
    private static boolean hasSteppedSinceItsChange(
            ControlGroup.Peer peer, SeriesKey metric, Series after, Deviation own) {
        if (peer.stable().isEmpty()) {
            return false;
        }
        if (peer.beforeChange().hasRestartedSince(own.before().to())) {
            return true;
        }
        long changedAt = peer.stable().samples().getFirst().from().toEpochMilli();
        long length = own.before().to() - own.before().from();
        Series before =
                peer.all().series(metric).over(new Series.Period(changedAt - length, changedAt));
        // After a long outage of the server, the first sample begins long after the change.
        double earlier =
                (before.isEmpty()
                                ? peer.beforeChange().stable().series(metric).last(length)
                                : before)
                        .mean();
        return (after.mean() < earlier) == own.isFall()
                && !Comparison.isAlike(earlier, after.mean());
    }

    /**
     * @param traffic the factor by which the items of the control group have changed
     */
    Movement movement(Observation seen, SeriesKey metric, Deviation own, double traffic) {
        double difference =
                seen.after().series(metric).over(own.after()).mean()
                        - seen.before().series(metric).over(own.before()).mean();
        double size = Math.abs(difference);
        double along = change * Math.signum(difference);
        double missing = Math.max(size, deviating);
        // A sum that changes with the control group, or by more than the deviating agents do, has
        // another cause.
        boolean followsTraffic = (traffic < 1) == own.isFall() && !Comparison.isAlike(traffic, 1);
        if (agents < 2
                || isFleetWide
                || (!followsTraffic
                        && along > missing / 2
                        && Math.min(along, missing) > Math.max(noise, scatter))) {
            return Movement.NONE;
        }
        return Math.abs(along) <= size / 2 && along + noise < size
                ? Movement.MOVED
                : Movement.UNKNOWN;
    }
}
