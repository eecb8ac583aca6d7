package dev.myriarch.platform.hold;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * How far the database has advanced. It is a counter and not a time, so that a new replica's first
 * write to a restored database does not hide the gap from the others.
 *
 * @param installation empty until the first replica has run
 * @param reviewedAt of the last review, from which the ticks of a restored backup count again
 */
public record DatabasePosition(Optional<UUID> installation, Instant reviewedAt, long ticks) {
    /** The shortest time between two ticks. */
    public static final Duration TICK = Duration.ofSeconds(10);

    /** What a failover to an asynchronous standby may lose: a minute. */
    static final long MAX_LOST_TICKS = 6;

    /** Whether the database has lost a review, or more ticks than a failover may lose. */
    boolean isBehind(DatabasePosition seen) {
        return lacksMoreThan(MAX_LOST_TICKS, seen);
    }

    /** Whether the database has lost a review, or any tick. */
    boolean lacksAnythingOf(DatabasePosition seen) {
        return lacksMoreThan(0, seen);
    }

    private boolean lacksMoreThan(long lostTicks, DatabasePosition seen) {
        return isOfSameInstallation(seen)
                && (reviewedAt.equals(seen.reviewedAt)
                        ? seen.ticks - ticks > lostTicks
                        : reviewedAt.isBefore(seen.reviewedAt));
    }

    /** Whether the database continues where a replica saw it last. */
    boolean continues(DatabasePosition seen) {
        return isOfSameInstallation(seen) && !isBehind(seen) && !seen.isBehind(this);
    }

    private boolean isOfSameInstallation(DatabasePosition other) {
        return installation.isPresent() && installation.equals(other.installation);
    }
}
