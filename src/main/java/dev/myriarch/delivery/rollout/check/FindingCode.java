package dev.myriarch.delivery.rollout.check;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/** The kinds of {@link CheckFinding}. Causes come before their effects. */
public enum FindingCode implements LowerCaseEnum {
    CRASH_LOOP,
    EXPORTS_FAIL,
    ITEMS_REJECTED,
    QUEUE_STALLED,
    QUEUE_GROWING,
    DATA_REFUSED,
    ITEMS_LOST,
    SOURCE_BROKEN,
    REPORTS_STOPPED,
    CHECK_FAILED,
    SENDERS_FAILING,
    PIPELINE_CHANGED,
    CONTENTS_CHANGED,
    VANISHED,
    VOLUME_FELL,
    OUTPUT_FELL,
    VOLUME_ROSE,
    OUTPUT_ROSE,
    MEMORY_ROSE,
    CPU_ROSE,
    NEW_WARNING,
    UNPROVEN;

    public boolean isVolumeDrop() {
        return this == VANISHED || this == VOLUME_FELL || this == OUTPUT_FELL;
    }

    /** Whether it is about volume, pipelines or contents, which a change may alter on purpose. */
    public boolean isEffect() {
        return isVolumeDrop()
                || this == VOLUME_ROSE
                || this == OUTPUT_ROSE
                || this == PIPELINE_CHANGED
                || this == CONTENTS_CHANGED;
    }

    /** Whether items or reports do not arrive; those codes come first. */
    public boolean isLoss() {
        return compareTo(REPORTS_STOPPED) <= 0;
    }
}
