package dev.myriarch.lib.http.net;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the combined bytes per second of all senders that share it. After each write a sender
 * sleeps for the time that its bytes take at that rate, queued behind earlier writes, so senders
 * that write equal chunks get equal shares. Thread-safe.
 */
public final class BandwidthLimiter {
    public static final BandwidthLimiter UNLIMITED = new BandwidthLimiter(0);

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final long bytesPerSecond;
    private final ReentrantLock lock = new ReentrantLock();

    /** Nano time until which what was sent is paid for. */
    private long paidUntil = System.nanoTime();

    /**
     * @param bytesPerSecond 0: no limit
     */
    public BandwidthLimiter(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException("a rate is not negative");
        }
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Waits for as long as the bytes that were sent have to last. */
    public void pause(long bytes) throws InterruptedIOException {
        if (bytesPerSecond == 0) {
            return;
        }
        long wait = charge(bytes, System.nanoTime());
        try {
            TimeUnit.NANOSECONDS.sleep(wait);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server stops");
        }
    }

    /** Nanoseconds from {@code now} until the bytes are paid for. */
    long charge(long bytes, long now) {
        lock.lock();
        try {
            // Time in which nobody sent is not saved up.
            long from = paidUntil - now > 0 ? paidUntil : now;
            paidUntil = from + (long) ((double) bytes / bytesPerSecond * SECOND);
            return paidUntil - now;
        } finally {
            lock.unlock();
        }
    }
}
