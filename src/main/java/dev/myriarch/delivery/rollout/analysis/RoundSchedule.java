package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.StartPermit;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the rollout waits for after a round, and when the next round is due. Pure.
 *
 * @param hasMore the round had more results than it could store
 */
record RoundSchedule(
        RoundInput input, List<AnalyzedTarget> targets, Instant nextBakeEnd, boolean hasMore) {
    /** While the rollout waits for reports, it has this many rounds in an interval. */
    private static final int ROUNDS_PER_INTERVAL = 4;

    /** Rounds are further apart when they would judge more unsettled agents in an interval. */
    private static final int MAX_JUDGED_PER_INTERVAL = 2_000;

    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    /** In a large fleet some agent is always suspected, so that holds a wave only for a while. */
    Analysis.Progress progress(Tally tally, boolean isPartial) {
        int judged = Math.max(tally.judged(), input.previous().progress().judged());
        int young = tally.young() + (hasMore ? 1 : 0);
        // A wave ends, and a rollout completes, only on a round that has judged every agent.
        int atLeast = isPartial ? 1 : 0;
        if (young > 0 || tally.suspected() == 0) {
            return new Analysis.Progress(judged, Math.max(young, atLeast), Optional.empty());
        }
        Instant since = input.previous().progress().suspectedSince().orElse(input.now());
        boolean waits = input.now().isBefore(since.plus(input.intervals(Judge.SUSPICION)));
        return new Analysis.Progress(
                judged, waits ? tally.suspected() : atLeast, Optional.of(since));
    }

    /**
     * @param unsettled agents that every round has to judge
     */
    Instant nextAt(Analysis.Progress progress, StartPermit release, int unsettled) {
        boolean waits =
                progress.pending() > 0
                        || release.throughWave() < input.wave()
                        || targets.stream().anyMatch(each -> each.status().isRunning());
        Duration pause =
                waits ? input.intervals(1).dividedBy(ROUNDS_PER_INTERVAL) : input.intervals(1);
        Instant next = Collections.min(List.of(input.now().plus(pause), nextBakeEnd));
        Duration budget =
                input.intervals(Math.min(unsettled, MAX_JUDGED_PER_INTERVAL))
                        .dividedBy(MAX_JUDGED_PER_INTERVAL);
        return hasMore
                ? input.now().plusMillis(1)
                : Collections.max(
                        List.of(next, input.now().plus(MIN_PAUSE), input.now().plus(budget)));
    }
}
