package dev.myriarch.platform.cluster;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Keeps agents from being marked lost on the basis of stale timestamps. After a clock jump or a
 * database outage, the stored last-seen times cannot be compared with the current time until every
 * replica has flushed its own again. Thread-safe.
 */
public final class StaleTimestampGuard {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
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
    public StaleTimestampGuard(InstantSource clock, LongSupplier nanoTime, Duration settle) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.settle = settle;
        this.lastTime = clock.instant();
        this.lastNanos = nanoTime.getAsLong();
        this.comparableFrom = lastNanos;
    }

    /** The last-seen times from during the outage are not flushed yet. */
    public void onDatabaseOutage() {
        lock.lock();
        try {
            comparableFrom = nanoTime.getAsLong() + settle.toNanos();
        } finally {
            lock.unlock();
        }
    }

    /** Notices a jump of the clock since the last call. */
    public boolean areComparable() {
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
