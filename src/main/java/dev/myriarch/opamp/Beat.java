package dev.myriarch.opamp;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Lets a crowd of agents move in step. A supervisor that gets a configuration sends five reports
 * within some milliseconds, and each would be a transaction of its own. After a short wait they are
 * one burst, and the bursts of all who waited share their statements. Without a crowd nobody waits.
 * Thread-safe.
 */
final class Beat {
    /** Connections with something to report within one second. */
    static final int CROWD = 25;

    static final Duration EVERY = Duration.ofMillis(125);

    /** Long enough for a collector to stop and start. */
    static final Duration LEAST = Duration.ofMillis(50);

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private long second;
    private int inThisSecond;
    private int inLastSecond;

    Beat(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** One connection. However much it sends, it is no crowd. */
    final class Member {
        private long countedIn = Long.MIN_VALUE;

        /** How long a report that has just come waits for the next beat. */
        Duration pause() {
            long now = nanoTime.getAsLong();
            return isCrowded(Math.floorDiv(now, SECOND))
                    ? LEAST.plusNanos(Math.floorMod(-now - LEAST.toNanos(), EVERY.toNanos()))
                    : Duration.ZERO;
        }

        private boolean isCrowded(long current) {
            lock.lock();
            try {
                if (current != second) {
                    inLastSecond = Math.abs(current - second) == 1 ? inThisSecond : 0;
                    inThisSecond = 0;
                    second = current;
                }
                if (countedIn != current) {
                    countedIn = current;
                    inThisSecond++;
                }
                return Math.max(inThisSecond, inLastSecond) >= CROWD;
            } finally {
                lock.unlock();
            }
        }
    }
}
