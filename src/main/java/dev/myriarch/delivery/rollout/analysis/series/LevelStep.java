package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.delivery.rollout.analysis.series.Comparison.Deviation;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The level of a series before and after a change, and how exactly their ratio is known. Unlike a
 * {@link Comparison}, it has no limits of its own. Immutable.
 *
 * @param noise the share by which the ratio may be off, from what the baseline shows
 * @param hasLasted whether enough reports since the change are in {@code after}
 */
public record LevelStep(Kind kind, Series before, Series after, double noise, boolean hasLasted) {
    /** Intervals of the baseline from which the noise is estimated. */
    private static final int HISTORY = 40;

    /** A report may end just before or after this many items. */
    private static final double EDGE_ITEMS = 2;

    /** A filter whose reports agree this well does not discard at random. */
    private static final double REGULAR = 8;

    public enum Kind {
        /** Items a second. */
        TRAFFIC,
        /** An exporter's output per input. */
        OUTPUT,
        /** The share of its items that a processor passes on. */
        SHARE
    }

    /** The first report is left out: it may have what senders held back during the restart. */
    public static LevelStep ofTraffic(Series baseline, Series changed, long interval) {
        Series history = trafficHistory(baseline, interval);
        Series latest = changed.last(Comparison.WINDOW * interval);
        boolean hasGaps =
                latest.amount() > 0
                        && latest.longestAtMost(0) > 0
                        && withoutFirst(changed, interval).longestAtMost(0) > 0;
        Series after = hasGaps ? Noise.cycles(latest) : withoutFirst(changed, interval);
        Optional<Double> scrape = Noise.scrapeSize(history);
        // Unless the reports repeat exactly, the period may have one scrape more or less.
        double edge =
                (hasGaps ? !isRegular(after, interval) : scrape.isPresent())
                        ? (double) interval / after.span()
                        : 0;
        double noise =
                scrape.map(size -> size / history.amount())
                        .orElseGet(() -> noise(history, after, interval));
        return new LevelStep(
                Kind.TRAFFIC,
                history.longestAtMost(0) > 0 ? history : history.last(Comparison.WINDOW * interval),
                after,
                Math.hypot(noise, edge),
                lasts(after, interval));
    }

    /**
     * The traffic right after the change without bursts, for a {@link StepSum}. Its noise is that
     * of the means on both sides, so it shrinks with further reports.
     *
     * @param reports how many count at most, after the first one
     */
    public static LevelStep ofFirstReports(
            Series baseline, Series changed, long interval, int reports) {
        Series whole = trafficHistory(baseline, interval);
        Series history = Bursts.removeFrom(whole);
        Series before = history.last(2L * Comparison.WINDOW * interval);
        long start = changed.isEmpty() ? 0 : changed.points().getFirst().to();
        Series first = changed.over(new Series.Period(start, start + reports * interval));
        Series after = Bursts.removeFrom(first, whole);
        double noise =
                Noise.ofPeriods(
                        history, Math.max(interval, Math.min(after.span(), history.span() / 4)));
        return new LevelStep(
                Kind.TRAFFIC,
                before,
                after,
                noise * Math.sqrt(1 + (double) after.span() / before.span()),
                lasts(first, interval));
    }

    /**
     * The first report is left out: it lacks the batch that is still filling.
     *
     * @param delay milliseconds for which items may be held back
     */
    public static LevelStep ofOutput(Series baseline, Series changed, long interval, long delay) {
        Series history = baseline.last(HISTORY * interval);
        Series after = withoutFirst(changed, interval);
        double peak = after.points().stream().mapToDouble(Series.Point::base).max().orElse(0);
        double heldBack = peak * (double) delay / (double) interval / Math.max(1, after.base());
        return new LevelStep(
                Kind.OUTPUT,
                history.last(Comparison.WINDOW * Math.max(interval, delay)),
                after,
                Math.hypot(noise(history, after, interval), heldBack),
                lasts(after, interval));
    }

    /** A processor counts its input and output together, so one report of a job is enough. */
    public static LevelStep ofShare(
            Series baseline, Series changed, long interval, boolean hasLasted) {
        Series history = baseline.last(HISTORY * interval);
        Series after = changed.last(Comparison.WINDOW * interval);
        return new LevelStep(
                Kind.SHARE,
                history.last(Comparison.WINDOW * interval),
                after,
                history.mean() == 1 ? 0 : noise(history, after, interval),
                hasLasted);
    }

    /**
     * The part of the baseline to compare with: usually the reports since the last lull. Bursty
     * traffic with repeated lulls keeps them, because its few high reports would overstate the
     * level and hide the noise.
     */
    private static Series trafficHistory(Series baseline, long interval) {
        Series all = baseline.last(HISTORY * interval);
        Series plateau = all.sinceLull(Comparison.PLATEAU * interval);
        double half = plateau.mean() / 2;
        List<Series.Point> points = all.points();
        long lulls =
                IntStream.range(1, points.size())
                        .filter(index ->
                                points.get(index - 1).value() < half
                                        && points.get(index).value() >= half)
                        .count();
        return lulls > 1 && !plateau.covers(HISTORY / 2 * interval) ? all : plateau;
    }

    private static Series withoutFirst(Series series, long interval) {
        return new Series(series.points().stream().skip(1).toList())
                .last(Comparison.WINDOW * interval);
    }

    private static boolean lasts(Series after, long interval) {
        return after.points().size() > 1 && after.covers(Comparison.FALL * interval);
    }

    private static boolean isRegular(Series cycles, long interval) {
        return cycles.points().stream()
                        .map(each -> Math.round((double) each.span() / interval))
                        .distinct()
                        .count()
                == 1;
    }

    private static double noise(Series history, Series after, long interval) {
        return Noise.ofPeriods(
                history,
                Math.clamp(
                        Math.min(after.span(), history.span() / 4),
                        interval,
                        Comparison.FALL * interval));
    }

    public boolean isMeasured() {
        return before.mean() > 0 && !after.isEmpty();
    }

    /** The step must be measured. */
    public double factor() {
        return after.mean() / before.mean();
    }

    /** By what share the factor can differ from this one by chance. */
    public double margin(double expected) {
        double level = before.mean() * Math.max(expected, factor());
        double items = level * after.base();
        if (items == 0) {
            return 0;
        }
        Optional<Double> error = Noise.standardError(after).map(each -> each / level);
        double sampling =
                kind == Kind.TRAFFIC
                        ? 0
                        : Noise.DEVIATIONS
                                * Math.sqrt(Math.max(0, 1 - before.mean() * expected) / items);
        double counting = error.map(each -> Math.min(sampling, REGULAR * each)).orElse(sampling);
        // A processor that is expected to pass on everything has no noise, however it varies.
        double scatter =
                kind == Kind.SHARE && sampling == 0 ? 0 : Noise.DEVIATIONS * error.orElse(0.0);
        return Math.max(noise, Math.max(counting, scatter)) + EDGE_ITEMS / items;
    }

    /** How far two factors are apart, as a share of their mean: from 0 to 2. */
    public static double distance(double one, double other) {
        return one == other ? 0 : 2 * Math.abs(one - other) / (one + other);
    }

    /**
     * The factor of the report that is closest to this one, or this one if reports lie on both
     * sides.
     */
    public double closestReport(double expected) {
        return after.range(1).closestTo(expected * before.mean()) / before.mean();
    }

    /** In the form in which the control group is asked about it. */
    public Deviation deviation(double expected) {
        return new Deviation(
                factor() / expected,
                Comparison.Certainty.CERTAIN,
                true,
                before.period(),
                after.period());
    }
}
