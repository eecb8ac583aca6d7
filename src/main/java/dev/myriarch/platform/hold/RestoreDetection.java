package dev.myriarch.platform.hold;

import java.time.Duration;
import java.util.Optional;

/** Decides whether the database was restored. No input comes from a host or a user. */
public final class RestoreDetection {
    /**
     * The longest gap that counts as a failover instead of a restore. A standby is already running
     * when its primary fails, or restarts within this time.
     */
    static final Duration MAX_FAILOVER_GAP = Duration.ofMinutes(5);

    private RestoreDetection() {}

    /**
     * @param seen the last position that this replica saw without a hold, before it read {@code
     *     state}
     * @param server that has the database now
     */
    public static Optional<RestoreHold> hold(
            RestoreState state, Optional<DatabasePosition> seen, DatabaseServer server) {
        if (state.hold().isPresent()) {
            return state.hold();
        }
        if (seen.filter(state.position()::isBehind).isPresent()) {
            return Optional.of(new RestoreHold(state.readAt(), RestoreHold.Evidence.EARLIER_STATE));
        }
        if (server.replaces(state.server())
                && state.gap().compareTo(MAX_FAILOVER_GAP) > 0
                && seen.filter(state.position()::continues).isEmpty()) {
            return Optional.of(new RestoreHold(state.readAt(), RestoreHold.Evidence.OTHER_SERVER));
        }
        return Optional.empty();
    }
}
