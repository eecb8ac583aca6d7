package dev.myriarch.base;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/** Tells whether so many come that it pays to serve them together. Thread-safe. */
public final class CrowdMeter {
    /** So many within one second are a crowd. */
    public static final int CROWD = 25;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanoTime;
    private final ReentrantLock lock = new ReentrantLock();
    private long second;
    private int inThisSecond;
    private int inLastSecond;

    public CrowdMeter(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The number of the second in which it counts now. */
    public long second() {
        return Math.floorDiv(nanoTime.getAsLong(), SECOND);
    }

    public void add() {
        int _ = count(1);
    }

    /** Whether a crowd came in this second or in the one before. */
    public boolean isCrowded() {
        return count(0) >= CROWD;
    }

    private int count(int newcomers) {
        lock.lock();
        try {
            long current = second();
            if (current != second) {
                inLastSecond = current - second == 1 ? inThisSecond : 0;
                inThisSecond = 0;
                second = current;
            }
            inThisSecond += newcomers;
            return Math.max(inThisSecond, inLastSecond);
        } finally {
            lock.unlock();
        }
    }
}
