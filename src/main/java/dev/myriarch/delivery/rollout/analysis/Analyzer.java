package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.TargetCache;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the rounds of one rollout's analysis. It remembers only what saves work, so a new leader
 * continues with the next round. Not thread-safe.
 */
public final class Analyzer {
    /** Report intervals until the first host of a change can be judged. */
    public static final int TRIAL_INTERVALS = Judge.EVIDENCE;

    /** Report intervals for which missing evidence and a suspected fault may delay a judgement. */
    public static final int DELAY_INTERVALS = Judge.EVIDENCE + Judge.SUSPICION;

    /** With more agents that have passed, a round does not judge them all. */
    private static final int SMALL = 200;

    /** Less than the share of a cohort that raises a finding, because a sample varies. */
    private static final int RELAPSED_PERCENT = 2;

    private final AnalysisSource source;
    private final DistinctChanges changes;
    private final TargetCache targets;
    private Optional<SettledAgents> settled = Optional.empty();

    /** Whether agents that had passed show something, so that all have to be judged. */
    private boolean isInDoubt;

    private Instant awaitedAt = Instant.EPOCH;

    /**
     * @param keepsConfiguration the rollout is of a version, or a restart
     */
    public Analyzer(AnalysisSource source, boolean keepsConfiguration) {
        this.source = source;
        changes = new DistinctChanges(source::config, source::masks, keepsConfiguration);
        targets = new TargetCache(source);
    }

    /** Whether an agent has shown that data goes through any part of the change. */
    public static boolean hasProvenPart(Analysis analysis) {
        return analysis.proven().stream()
                .anyMatch(key -> !key.endsWith(TrialHosts.key("", TrialHosts.TRIED)));
    }

    /** When a round last lacked an agent because the server was away. */
    public Instant awaitedAt() {
        return awaitedAt;
    }

    public RoundResult run(RoundInput input) {
        Optional<SettledAgents> kept =
                settled.filter(each -> !input.isWatch() && each.agents().size() > SMALL);
        // After a round that fails halfway, the next one judges every agent.
        settled = Optional.empty();
        Set<AgentId> again = new HashSet<>();
        if (kept.isPresent() && maySample(input)) {
            again.addAll(kept.get().takeSample(input, source));
            targets.readBesides(kept.get().agents());
        }
        // The targets that were just read may have ended the wave.
        boolean isSampling = kept.isPresent() && maySample(input);
        if (!isSampling) {
            targets.readAll();
        }
        List<AnalyzedTarget> all = targets.all();
        Optional<SettledAgents> skipped =
                kept.filter(each -> (isSampling || each.isRecent(input)) && !hasFailed(each, all));
        if (skipped.isEmpty()) {
            kept.ifPresent(each -> again.addAll(each.agents()));
            isInDoubt = false;
        }
        changes.sort(all.stream().map(AnalyzedTarget::configs).toList());
        Round round = new Round(input, source, changes, targets, skipped);
        RoundResult result = round.run();
        if (round.awaitsAgents()) {
            awaitedAt = input.now();
        }
        isInDoubt |=
                round.hasNewDeviation()
                        || hasRelapsed(again, round.settled())
                        || failsAfterSuccess(result, all);
        settled = Optional.of(round.settled());
        return result;
    }

    /**
     * Under a concurrency limit, the time of a wave grows with its targets. Judging every agent in
     * every interval would then take quadratic work. So all are judged only when a wave may start
     * or end, or when something is wrong.
     */
    private boolean maySample(RoundInput input) {
        return !isInDoubt
                && input.wave() <= input.previous().release().throughWave()
                && input.previous().pausing().isEmpty()
                && targets.hasOpen(input.wave());
    }

    private static boolean hasFailed(SettledAgents agents, List<AnalyzedTarget> all) {
        return all.stream()
                .anyMatch(each ->
                        each.isFailedOrRolledBack() && agents.agents().contains(each.agent()));
    }

    /**
     * @param again agents that were settled, and that the round has judged again
     */
    private static boolean hasRelapsed(Set<AgentId> again, SettledAgents after) {
        long relapsed = again.stream().filter(each -> !after.agents().contains(each)).count();
        return relapsed > 0 && 100 * relapsed >= (long) RELAPSED_PERCENT * again.size();
    }

    private static boolean failsAfterSuccess(RoundResult result, List<AnalyzedTarget> all) {
        Set<AgentId> failed =
                result.targets().stream()
                        .filter(each -> each.verdict() == TargetFlow.Verdict.FAIL)
                        .map(TargetFlow::agent)
                        .collect(Collectors.toSet());
        return !failed.isEmpty()
                && all.stream()
                        .anyMatch(each ->
                                each.status() == TargetStatus.SUCCEEDED
                                        && failed.contains(each.agent()));
    }
}
