package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one round says about one changed agent.
 *
 * @param result before the findings of its wave are known, and whether or not its bake time is over
 * @param symptoms the most severe first
 * @param shown the parts of the change that work on it
 * @param missed the parts that it had traffic for before, and has not shown
 * @param doubts by part, why it is not shown, if that is more than a lack of traffic
 * @param isYoung it has too few reports for some faults to show
 * @param summary why it has this result, as the wave's summary shows it
 */
record Judgement(
        CheckResult result,
        List<Symptom> symptoms,
        Set<String> shown,
        Set<String> missed,
        Map<String, Doubt> doubts,
        boolean isYoung,
        FlowSummary.Group summary,
        EffectRule.Result effects) {
    /**
     * @param lacksBaseline there is nothing from before the change to compare with
     */
    record Doubt(FlowSummary.Group group, boolean lacksBaseline) {}

    /**
     * Whether the next wave waits for a suspicion. A silence or a restart can stay suspected for
     * many intervals, and must not use up the time that a later suspicion gets.
     */
    boolean isSuspected(RoundInput round) {
        Instant oldest = round.now().minus(round.intervals(Judge.SUSPICION + 2));
        return symptoms.stream()
                .filter(each -> each.grade() == Symptom.Grade.SUSPECTED)
                .anyMatch(each ->
                        each.chart().isPresent()
                                || each.since().isAfter(oldest)
                                || round.observedSince().isAfter(oldest));
    }

    /** Whether its wave waits for further reports, to judge it alone or together with others. */
    boolean awaitsReports() {
        return isYoung || effects.awaitsSum();
    }

    /** An agent that has never reported is no sign against the change. */
    boolean hasGoneSilent(Observation seen) {
        return isSilent() && !seen.history().isEmpty();
    }

    boolean isSilent() {
        return symptoms.stream().anyMatch(Symptom::isSilence);
    }
}
