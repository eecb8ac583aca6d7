package dev.myriarch.platform.cluster.pg;

import dev.myriarch.lib.db.Jdbc;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The time of all replicas: that of the database when it was last asked, carried on by the
 * monotonic clock. What replicas write for each other is compared by other replicas, so their own
 * clocks, which may differ or jump, do not matter. Thread-safe.
 */
public final class DatabaseClock implements InstantSource {
    private static final Logger LOG = System.getLogger("dev.myriarch.cluster");

    private static final Duration WORTH_A_WARNING = Duration.ofSeconds(2);

    private final Jdbc database;
    private final LongSupplier nanoTime;
    private volatile Sample last;

    private record Sample(Instant time, long nanos) {}

    /** At {@code nanos}, the database's time was from {@code time} to a round trip later. */
    private record Response(Instant time, long nanos, long roundTripNanos) {
        Sample middle() {
            return new Sample(time.plusNanos(roundTripNanos / 2), nanos);
        }

        Sample nearestTo(Instant estimate) {
            Instant latest = time.plusNanos(roundTripNanos);
            if (estimate.isBefore(time)) {
                return new Sample(time, nanos);
            }
            return new Sample(estimate.isAfter(latest) ? latest : estimate, nanos);
        }
    }

    /** Asks the database at once. */
    public DatabaseClock(Jdbc database) {
        this(database, System::nanoTime);
    }

    DatabaseClock(Jdbc database, LongSupplier nanoTime) {
        this.database = database;
        this.nanoTime = nanoTime;
        this.last = ask().middle();
    }

    private Response ask() {
        long before = nanoTime.getAsLong();
        Instant time =
                database.one(
                                "SELECT clock_timestamp() AS now",
                                Jdbc.Binder.NONE,
                                row -> row.instant("now"))
                        .orElseThrow();
        long after = nanoTime.getAsLong();
        return new Response(time, after, after - before);
    }

    /**
     * Asks the database again, and moves the clock only as far as the response proves it wrong, so
     * that a slow response does not set it back. Without a response the time goes on as before.
     */
    public void adjust() {
        Response response = ask();
        Instant estimate = at(last, response.nanos);
        Sample present = response.nearestTo(estimate);
        Duration difference = Duration.between(estimate, present.time);
        if (difference.abs().compareTo(WORTH_A_WARNING) > 0) {
            LOG.log(
                    Level.WARNING,
                    "the clock skew to the database changed by {0} ms: its clock jumped, or this machine was suspended",
                    Long.toString(difference.toMillis()));
        }
        last = present;
    }

    private static Instant at(Sample sample, long nanos) {
        return sample.time.plusNanos(nanos - sample.nanos);
    }

    @Override
    public Instant instant() {
        return at(last, nanoTime.getAsLong());
    }
}
