package dev.myriarch.fleet.agent;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Whether a collector runs what Git declares, regardless of its {@link HealthState}. The worst
 * comes first. The database computes it, in {@code agent_sync_state}. Names that {@link AgentState}
 * has too mean the same.
 */
public enum SyncState implements LowerCaseEnum {
    CONFIG_FAILED,
    SEVERAL_FLEETS,
    CONFIG_ERROR,
    NO_FLEET,
    CONFIG_DIFFERS,
    WAITING,
    /** It is offline, and gets its desired configuration when it reconnects. */
    PENDING,
    APPLYING,
    /** The server has no configuration for it, as for an updater or an SDK. */
    UNMANAGED,
    IN_SYNC;

    public static SyncState of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    /** Every text, the worst first. */
    public static List<String> texts() {
        return Arrays.stream(values()).map(SyncState::text).toList();
    }
}
