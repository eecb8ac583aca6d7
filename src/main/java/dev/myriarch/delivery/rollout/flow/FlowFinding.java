package dev.myriarch.delivery.rollout.flow;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;

/** An agent's result in the summary of its wave, worst first. */
public enum FlowFinding implements LowerCaseEnum {
    EXPORTS_FAIL(Outcome.FAILED),
    QUEUE_STALLED(Outcome.FAILED),
    DATA_REFUSED(Outcome.FAILED),
    REPORTS_STOPPED(Outcome.FAILED),
    /** It does not fail the target: the findings of the rollout decide. */
    LOWER_VOLUME(Outcome.LOWER_VOLUME),
    FAILING_BEFORE(Outcome.UNPROVEN),
    FAILING_ELSEWHERE(Outcome.UNPROVEN),
    NO_REPORTS(Outcome.UNPROVEN),
    NO_TRAFFIC(Outcome.UNPROVEN),
    FLOWING(Outcome.PASSED);

    public static final String FLOWING_TEXT = "data is flowing";

    /** What a finding means for the target. */
    public enum Outcome implements LowerCaseEnum {
        FAILED,
        LOWER_VOLUME,
        UNPROVEN,
        PASSED
    }

    private final Outcome outcome;

    FlowFinding(Outcome outcome) {
        this.outcome = outcome;
    }

    public Outcome outcome() {
        return outcome;
    }

    static FlowFinding of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
