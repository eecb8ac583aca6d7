package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;
import java.util.Optional;

/**
 * Why a rollout exists. Reverts and restarts are rollouts of {@link RolloutKind#CONFIG}, so that a
 * fleet has only one of the three at a time.
 */
public enum RolloutPurpose implements LowerCaseEnum {
    /** It brings what Git says, or a chosen version. */
    CHANGE,
    /** It brings the revision that the fleet is pinned to. */
    REVERT,
    /** It restarts collectors with the configuration that they have. */
    RESTART;

    public static RolloutPurpose of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** The last good revision that the rollout replaces, to which the fleet can be reverted. */
    public static Optional<String> previousRevision(Rollout rollout) {
        return rollout.notes().plan().previousRevision();
    }
}
