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

    /** Whether there is a crowd now; who asks does not add to it. */
    boolean isCrowded() {
        return count(Math.floorDiv(nanoTime.getAsLong(), SECOND), 0) >= CROWD;
    }

    /** Connections of this second or of the one before, whichever had more. */
    private int count(long current, int newcomers) {
        lock.lock();
        try {
            if (current != second) {
                inLastSecond = Math.abs(current - second) == 1 ? inThisSecond : 0;
                inThisSecond = 0;
                second = current;
            }
            inThisSecond += newcomers;
            return Math.max(inThisSecond, inLastSecond);
        } finally {
            lock.unlock();
        }
    }

    /** One connection, and confined to its reader. However much it sends, it is no crowd. */
    final class Member {
        private long countedIn = Long.MIN_VALUE;

        /** How long a report that has just come waits for the next beat. */
        Duration pause() {
            long now = nanoTime.getAsLong();
            long current = Math.floorDiv(now, SECOND);
            int connections = count(current, countedIn == current ? 0 : 1);
            countedIn = current;
            return connections >= CROWD
                    ? LEAST.plusNanos(Math.floorMod(-now - LEAST.toNanos(), EVERY.toNanos()))
                    : Duration.ZERO;
        }
    }
}
