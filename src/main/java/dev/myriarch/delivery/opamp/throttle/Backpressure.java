package dev.myriarch.delivery.opamp.throttle;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Tracks the agent messages in progress, and slows down new connections and pushes when there are
 * too many. Messages that a replica cannot keep up with wait for the database until they fail, and
 * return as full reports, so that throughput collapses. Neither connections nor pushes stop
 * completely, because agents could provoke that. Thread-safe.
 */
public final class Backpressure {
    /** Enough to fill the groups in which agents are read and written. */
    public static final int MAX_CONCURRENT = 100;

    /** More than arrive in one {@link ReportBatchWindow} at the default rate, or with its burst. */
    public static final int OVERLOAD_THRESHOLD = 5 * MAX_CONCURRENT;

    /**
     * An offer may be the rollback of a bad configuration, so it goes first until reports wait this
     * long.
     */
    private static final Duration MAX_REPORT_DELAY = Duration.ofSeconds(10);

    /** Well below the time after which a silent agent counts as offline. */
    private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * A third of the memory that agents may fill; when all of it is taken, they lose their
     * connections.
     */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 24;

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MAX_PAUSES = 50;

    private final AtomicInteger open = new AtomicInteger();

    private final AtomicLong openBytes = new AtomicLong();
    private final MessageConcurrencyLimiter limiter =
            new MessageConcurrencyLimiter(MAX_CONCURRENT, ACQUIRE_TIMEOUT);
    private final ReportBatchWindow batchWindow =
            new ReportBatchWindow(System::nanoTime, LockSupport::parkNanos);

    public ReportBatchWindow batchWindow() {
        return batchWindow;
    }

    /** Processes a message of this size once it has a permit. */
    public <T> T work(int bytes, Supplier<T> work) {
        begin(bytes);
        try {
            return limiter.run(work);
        } finally {
            end(bytes);
        }
    }

    public void begin(int bytes) {
        open.incrementAndGet();
        openBytes.addAndGet(bytes);
    }

    public void end(int bytes) {
        open.decrementAndGet();
        openBytes.addAndGet(-bytes);
    }

    /** Messages and bursts that wait for a permit. */
    public int waiting() {
        return limiter.waiting();
    }

    /** Whether reports wait so long that their agents may look slow or unhealthy. */
    public boolean delaysReports() {
        return limiter.delay().compareTo(MAX_REPORT_DELAY) > 0;
    }

    boolean delaysPushes() {
        return delaysReports() || (open.get() > MAX_CONCURRENT && openBytes.get() > MAX_BYTES);
    }

    /** How many new agents could report now, leaving a margin below the overload threshold. */
    public int headroom() {
        return Math.max(0, OVERLOAD_THRESHOLD - MAX_CONCURRENT - open.get());
    }

    public boolean isOverloaded() {
        return open.get() > OVERLOAD_THRESHOLD;
    }

    /** Waits while reports are late, for some seconds at most. */
    public void yieldToReports() {
        for (int pause = 0; pause < MAX_PAUSES && delaysPushes(); pause++) {
            LockSupport.parkNanos(this, PAUSE.toNanos());
        }
    }
}
