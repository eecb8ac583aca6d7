package dev.myriarch.lib.base;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * Detects a burst: at least 25 events in the current or the previous second. From that rate on,
 * batching saves more than it delays. Thread-safe.
 */
public final class BurstDetector {
    /** Events per second from which there is a burst. */
    public static final int THRESHOLD = 25;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private long second;
    private int inThisSecond;
    private int inLastSecond;

    public BurstDetector(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The number of the second in which it counts now. */
    public long second() {
        return Math.floorDiv(nanoTime.getAsLong(), SECOND);
    }

    public void add() {
        int _ = count(1);
    }

    /** Whether there was a burst in this second or in the one before. */
    public boolean isBurst() {
        return count(0) >= THRESHOLD;
    }

    private int count(int events) {
        lock.lock();
        try {
            long current = second();
            if (current != second) {
                inLastSecond = current - second == 1 ? inThisSecond : 0;
                inThisSecond = 0;
                second = current;
            }
            inThisSecond += events;
            return Math.max(inThisSecond, inLastSecond);
        } finally {
            lock.unlock();
        }
    }
}
