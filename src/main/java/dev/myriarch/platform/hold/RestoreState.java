package dev.myriarch.platform.hold;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What the database says about restores, at one moment.
 *
 * @param stored the hold, once a replica or the migration has stored it
 * @param isFromDump whether the row was inserted again since its last tick
 * @param server at the last tick
 * @param gap from the last write of a replica that did not shut down to the start of the current
 *     PostgreSQL server; zero or negative without one
 * @param hadRunningReplica whether a replica that ran at the last tick has not shut down since
 * @param readAt by the clock of the database, like {@code tickedAt}
 */
public record RestoreState(
        Optional<RestoreHold> stored,
        boolean isFromDump,
        DatabasePosition position,
        DatabaseServer server,
        Duration gap,
        boolean hadRunningReplica,
        Instant tickedAt,
        Instant readAt) {
    /** The stored hold, or that of a dump on which no replica has run yet. */
    public Optional<RestoreHold> hold() {
        return stored.isEmpty() && isFromDump
                ? Optional.of(new RestoreHold(readAt, RestoreHold.Evidence.DUMP))
                : stored;
    }
}
