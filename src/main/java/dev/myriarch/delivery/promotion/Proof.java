package dev.myriarch.delivery.promotion;

import java.util.List;

/**
 * What the data flow analysis of an upstream fleet has not shown of a change.
 *
 * @param isIdle no agent has shown that data goes through any part of it
 * @param unproven the parts with their reasons, for users who may see that fleet
 * @param needsOperator it is idle, and more data would not change that
 */
public record Proof(boolean isIdle, List<String> unproven, boolean needsOperator) {
    /** Also of a change that is not analyzed. */
    public static final Proof WITHOUT_DOUBT = new Proof(false, List.of(), false);

    static final String UNCONFIRMABLE = "more data will not confirm it";

    public Proof {
        unproven = List.copyOf(unproven);
    }

    /** Evidence is not lost when traffic ends, or with the memory of a leader. */
    Proof improvedBy(Proof later) {
        return new Proof(
                isIdle && later.isIdle,
                unproven.stream().filter(later.unproven::contains).toList(),
                isIdle && later.needsOperator);
    }

    /** Whether data can still confirm an idle change. */
    String outlook() {
        return needsOperator ? UNCONFIRMABLE : "those checks need data";
    }
}
