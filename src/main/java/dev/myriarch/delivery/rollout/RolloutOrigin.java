package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;

/** What started a rollout: a commit, or an operator with a version, a revert or a restart. */
public enum RolloutOrigin implements LowerCaseEnum {
    GITOPS,
    UI;

    public static RolloutOrigin of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
