package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Whether a collector works, regardless of its {@link SyncState}. The worst comes first. The
 * database computes it, in {@code agent_health_state}.
 */
public enum HealthState implements LowerCaseEnum {
    UNHEALTHY,
    /** It reports itself healthy, and its own metrics show that it loses data. */
    DROPPING_DATA,
    OFFLINE,
    /** It starts or restarts without an error, within the grace period. */
    STARTING,
    /** It has not reported its health. */
    UNKNOWN,
    HEALTHY;

    public static HealthState of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Every text, the worst first. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(HealthState::text).toList();
    }
}
