package dev.myriarch.delivery.rollout.check;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** What a {@link Check} says, from the result that matters most to the one that matters least. */
public enum CheckResult implements LowerCaseEnum {
    FAILED,
    PENDING,
    /** Nothing failed, and the evidence for a pass is missing. */
    INCONCLUSIVE,
    PASSED;

    /** Whether the check lets a wave end. */
    public boolean endsWave() {
        return this == INCONCLUSIVE || this == PASSED;
    }
}
