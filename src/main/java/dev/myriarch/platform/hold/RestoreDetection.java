package dev.myriarch.platform.hold;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides whether the database was restored. No input comes from a host or a user. */
public final class RestoreDetection {
    /**
     * The longest gap that counts as a failover instead of a restore. A standby is already running
     * when its primary fails, or restarts within this time.
     */
    static final Duration MAX_FAILOVER_GAP = Duration.ofMinutes(5);

    /** While any replica runs. */
    private static final Duration MAX_TICK_AGE = DatabasePosition.TICK.multipliedBy(3);

    private RestoreDetection() {}

    /**
     * @param seen the last position that this replica saw without a hold, before it read {@code
     *     state}
     * @param server that has the database now
     */
    public static Optional<RestoreHold> hold(
            RestoreState state, Optional<DatabasePosition> seen, DatabaseServer server) {
        if (state.stored().isPresent()) {
            return state.stored();
        }
        // Before the evidence of a dump, which a planned move has too.
        if (seen.filter(state.position()::isBehind).isPresent()) {
            return Optional.of(new RestoreHold(state.readAt(), RestoreHold.Evidence.EARLIER_STATE));
        }
        if (state.hold().isPresent()) {
            return state.hold();
        }
        if (server.replaces(state.server())
                && state.gap().compareTo(MAX_FAILOVER_GAP) > 0
                && seen.filter(state.position()::continues).isEmpty()) {
            return Optional.of(new RestoreHold(state.readAt(), RestoreHold.Evidence.OTHER_SERVER));
        }
        return Optional.empty();
    }

    /**
     * The time of the database's last tick, if a starting replica cannot tell whether the database
     * was restored to that time: it remembers nothing of it, no other replica is running, and no
     * administrator has just reviewed it.
     */
    public static Optional<Instant> unverifiedSince(
            RestoreState state, Optional<DatabasePosition> seen) {
        // The server is unknown before the first tick, and after a review.
        boolean isUnverified =
                !state.server().hosts().isEmpty()
                        && seen.filter(state.position()::continues).isEmpty()
                        && state.tickedAt().plus(MAX_TICK_AGE).isBefore(state.readAt());
        return Optional.of(state.tickedAt()).filter(_ -> isUnverified);
    }
}
