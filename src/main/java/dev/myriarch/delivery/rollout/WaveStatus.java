package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;

/** Where a wave stands. */
public enum WaveStatus implements LowerCaseEnum {
    PENDING,
    WAITING_APPROVAL,
    RUNNING,
    COMPLETED,
    /** Its failure threshold was reached. */
    FAILED,
    /** It has no targets. */
    SKIPPED;

    public static WaveStatus of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
