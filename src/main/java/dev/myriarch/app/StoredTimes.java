package dev.myriarch.app;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Whether the times in the database can be compared with the present time. They cannot after the
 * clock jumped or the database was away, until every replica has written again when it last heard
 * of its agents. Thread-safe.
 */
final class StoredTimes {
    private static final Logger LOG = System.getLogger(StoredTimes.class.getName());
    private static final Duration JUMP = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Duration settle;
    private final ReentrantLock lock = new ReentrantLock();
    private Instant lastTime;
    private long lastNanos;
    private long comparableFrom;

    /**
     * @param settle how long it takes until every replica has written again
     */
    StoredTimes(InstantSource clock, LongSupplier nanoTime, Duration settle) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.settle = settle;
        this.lastTime = clock.instant();
        this.lastNanos = nanoTime.getAsLong();
        this.comparableFrom = lastNanos;
    }

    /** Nothing that was heard meanwhile is written yet. */
    void databaseWasAway() {
        lock.lock();
        try {
            comparableFrom = nanoTime.getAsLong() + settle.toNanos();
        } finally {
            lock.unlock();
        }
    }

    /** Notices a jump of the clock since the last call. */
    boolean areComparable() {
        lock.lock();
        try {
            Instant time = clock.instant();
            long nanos = nanoTime.getAsLong();
            Duration jump = Duration.between(lastTime, time).minusNanos(nanos - lastNanos);
            lastTime = time;
            lastNanos = nanos;
            if (jump.abs().compareTo(JUMP) > 0) {
                LOG.log(
                        Level.WARNING,
                        "the clock jumped by {0} s: no agent will be marked lost for {1} s",
                        Long.toString(jump.toSeconds()),
                        Long.toString(settle.toSeconds()));
                comparableFrom = nanos + settle.toNanos();
            }
            return nanos - comparableFrom >= 0;
        } finally {
            lock.unlock();
        }
    }
}
