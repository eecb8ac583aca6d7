package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Locale;

/** OpAMP {@code RemoteConfigStatuses}. */
public enum RemoteConfigStatus implements LowerCaseEnum {
    UNSET,
    APPLIED,
    APPLYING,
    FAILED;

    public static RemoteConfigStatus of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
