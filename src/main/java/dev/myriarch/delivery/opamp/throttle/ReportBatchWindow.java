package dev.myriarch.delivery.opamp.throttle;

import dev.myriarch.lib.base.BurstDetector;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Delays agent reports until the next 250 ms boundary, so that they are written together. A
 * supervisor that receives a configuration sends five reports within milliseconds, and each would
 * be a transaction of its own. After the delay they are one batch, and the batches of all delayed
 * connections share their statements. Active only while {@link BurstDetector} detects a burst of
 * reporting connections. Thread-safe.
 */
public final class ReportBatchWindow {
    static final Duration INTERVAL = Duration.ofMillis(250);

    /** Long enough for a collector to stop and start. */
    public static final Duration MIN_DELAY = Duration.ofMillis(50);

    private final LongSupplier nanoTime;
    private final LongConsumer sleep;

    /** Of connections that have something to report. */
    private final BurstDetector reporters;

    /** Replicas on one machine share their clock, and shall not all work at the same moments. */
    private final long origin;

    /** The boundaries that a connection waits for, by their time. */
    private final Map<Long, CompletableFuture<Boolean>> awaited = new ConcurrentHashMap<>();

    /**
     * @param sleep for so many nanoseconds
     */
    public ReportBatchWindow(LongSupplier nanoTime, LongConsumer sleep) {
        this.nanoTime = nanoTime;
        this.sleep = sleep;
        this.origin = nanoTime.getAsLong();
        this.reporters = new BurstDetector(nanoTime);
    }

    /** Whether a burst is in progress; the call does not count towards one. */
    public boolean isActive() {
        return reporters.isBurst();
    }

    /** The first one sets a timer and wakes the others: each timer would wake two threads. */
    private void awaitNext() {
        long now = nanoTime.getAsLong() - origin;
        long interval = INTERVAL.toNanos();
        long at = Math.ceilDiv(now + MIN_DELAY.toNanos(), interval) * interval;
        CompletableFuture<Boolean> own = new CompletableFuture<>();
        CompletableFuture<Boolean> first = awaited.putIfAbsent(at, own);
        if (first != null) {
            first.join();
            return;
        }
        try {
            sleep.accept(at - now);
        } finally {
            awaited.remove(at);
            own.complete(true);
        }
    }

    /**
     * One connection, and confined to its reader. However much it sends, it counts once a second.
     */
    public final class Member {
        private long countedIn = Long.MIN_VALUE;

        /** Delays a new report until the next boundary; false, and no delay, outside a burst. */
        public boolean await() {
            long second = reporters.second();
            if (countedIn != second) {
                countedIn = second;
                reporters.add();
            }
            boolean isActive = isActive();
            if (isActive) {
                awaitNext();
            }
            return isActive;
        }
    }
}
