package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Where one agent stands in a rollout. */
public enum TargetStatus implements LowerCaseEnum {
    PENDING,
    WAITING_WINDOW,
    IN_PROGRESS,
    VERIFYING,
    SUCCEEDED,
    FAILED,
    SKIPPED,
    CANCELLED,
    ROLLED_BACK;

    /** Something is still to happen to the target. */
    public static final Set<TargetStatus> OPEN =
            Collections.unmodifiableSet(
                    EnumSet.of(PENDING, WAITING_WINDOW, IN_PROGRESS, VERIFYING));

    /** The agent may have something else than before the rollout. */
    public static final Set<TargetStatus> STARTED =
            Collections.unmodifiableSet(EnumSet.of(IN_PROGRESS, VERIFYING, SUCCEEDED, FAILED));

    public boolean isOpen() {
        return OPEN.contains(this);
    }

    /** It was started and is not final. */
    public boolean isRunning() {
        return this == IN_PROGRESS || this == VERIFYING;
    }

    public static TargetStatus of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
