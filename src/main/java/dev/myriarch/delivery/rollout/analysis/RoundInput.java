package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Series.Range;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;

/**
 * The rollout as one round of the analysis sees it.
 *
 * @param wave the last wave whose targets may start; -1 before the first has begun
 * @param discardedAt when a replica last discarded self-telemetry reports
 */
public record RoundInput(
        Settings settings,
        Analysis previous,
        int wave,
        Instant discardedAt,
        Instant now,
        ServerAvailability availability) {

    /**
     * @param interval between two reports of an agent
     */
    public record Settings(DataFlowRules rules, Duration interval, Duration bakeTime, Mode mode) {}

    public enum Mode {
        /** Each distinct change is tried on one host first. */
        ONE_FIRST,
        /** The waves alone decide who starts, as in a revert. */
        WAVES_ONLY,
        /** The rollout has completed: findings are regressions, and targets stay as they are. */
        WATCH
    }

    DataFlowRules rules() {
        return settings.rules();
    }

    /** The factors that the policy allows for any series of items. */
    Range limits() {
        return new Range(
                1 - rules().maxVolumeDropPercent() / 100.0,
                rules().maxIncreaseFactor() == 0
                        ? Double.POSITIVE_INFINITY
                        : rules().maxIncreaseFactor());
    }

    /** The policy's limits, which bound a declaration that gives only a direction. */
    Expectations.Range directionLimits() {
        return new Expectations.Range(limits().low(), limits().high());
    }

    Duration intervals(int count) {
        return settings.interval().multipliedBy(count);
    }

    long millis(int intervals) {
        return intervals(intervals).toMillis();
    }

    /**
     * Whether reports are missing that may have held the only sign of a fault, such as warnings.
     */
    boolean hasDiscarded() {
        return !isWatch() && discardedAt.isAfter(now.minus(intervals(Judge.EVIDENCE - 1)));
    }

    /** Warnings that were last logged earlier are not read. */
    Instant logsSince() {
        return now.minus(intervals(Comparison.WINDOW));
    }

    boolean isWatch() {
        return settings.mode() == Mode.WATCH;
    }

    /** Since when the server has been there to receive reports. */
    Instant observedSince() {
        return availability.servedSince(
                previous.schedule().isOverdue(now) && !isWatch()
                        ? now
                        : previous.schedule().observedSince());
    }
}
