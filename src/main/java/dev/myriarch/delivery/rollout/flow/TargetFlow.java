package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.platform.domain.AgentId;

/**
 * A new result of the data flow check for one attempt of one target.
 *
 * @param summary of this agent alone, so it has one finding
 */
public record TargetFlow(AgentId agent, int attempt, Verdict verdict, FlowSummary summary) {

    /** What becomes of the target. */
    public enum Verdict {
        FAIL(FlowFinding.Outcome.FAILED),
        /**
         * An open finding is about it, so it does not succeed, and its change is not known as good.
         */
        SUSPECT(FlowFinding.Outcome.LOWER_VOLUME),
        PASS(FlowFinding.Outcome.PASSED),
        UNPROVEN(FlowFinding.Outcome.UNPROVEN);

        private final FlowFinding.Outcome outcome;

        Verdict(FlowFinding.Outcome outcome) {
            this.outcome = outcome;
        }

        /** As it is stored with the target's result. */
        public FlowFinding.Outcome outcome() {
            return outcome;
        }
    }

    public String text() {
        return summary.findings().getFirst().text();
    }
}
