package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.check.Analysis;
import java.util.List;
import java.util.Optional;

/**
 * Runs the rounds of one rollout's analysis. It remembers only what saves work, so a new leader
 * continues with the next round. Not thread-safe.
 */
public final class Analyzer {
    /** Report intervals until the first host of a change can be judged. */
    public static final int TRIAL_INTERVALS = Judge.EVIDENCE;

    /** Report intervals for which missing evidence and a suspected fault may delay a judgement. */
    public static final int DELAY_INTERVALS = Judge.EVIDENCE + Judge.SUSPICION;

    /** With more changed agents, those that have passed are judged only once in an interval. */
    private static final int SMALL = 200;

    private final AnalysisSource source;
    private final DistinctChanges changes;
    private Optional<Round.Settled> settled = Optional.empty();

    /**
     * @param keepsConfiguration the rollout is of a version, or a restart
     */
    public Analyzer(AnalysisSource source, boolean keepsConfiguration) {
        this.source = source;
        changes = new DistinctChanges(source::config, keepsConfiguration);
    }

    /** Whether an agent has shown that data goes through any part of the change. */
    public static boolean hasProvenPart(Analysis analysis) {
        return analysis.proven().stream()
                .anyMatch(key -> !key.endsWith(Provers.key("", Provers.TRIED)));
    }

    public RoundResult run(RoundInput input) {
        List<AnalyzedTarget> targets = source.targets();
        changes.sort(targets.stream().map(AnalyzedTarget::configs).toList());
        Round round = new Round(input, source, changes, targets);
        RoundResult result =
                round.run(
                        settled.filter(each ->
                                !input.isWatch()
                                        && each.agents().size() > SMALL
                                        && targets.stream()
                                                .filter(AnalyzedTarget::isFailedOrRolledBack)
                                                .map(AnalyzedTarget::agent)
                                                .noneMatch(each.agents()::contains)
                                        && input.now()
                                                .isBefore(each.at().plus(input.intervals(1)))));
        settled = Optional.of(round.settled());
        return result;
    }
}
