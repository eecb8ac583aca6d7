package dev.myriarch.opamp;

import dev.myriarch.base.CrowdMeter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Lets a crowd of agents move in step. A supervisor that gets a configuration sends five reports
 * within some milliseconds, and each would be a transaction of its own. After a short wait they are
 * one burst, and the bursts of all who waited share their statements. Without a crowd nobody waits.
 * Thread-safe.
 */
final class Beat {
    static final Duration EVERY = Duration.ofMillis(250);

    /** Long enough for a collector to stop and start. */
    static final Duration LEAST = Duration.ofMillis(50);

    private final LongSupplier nanoTime;
    private final LongConsumer sleep;

    /** Of connections that have something to report. */
    private final CrowdMeter reporters;

    /** Replicas on one machine share their clock, and shall not all work at the same moments. */
    private final long origin;

    /** The beats that somebody waits for, by their time. */
    private final Map<Long, CompletableFuture<Boolean>> awaited = new ConcurrentHashMap<>();

    /**
     * @param sleep for so many nanoseconds
     */
    Beat(LongSupplier nanoTime, LongConsumer sleep) {
        this.nanoTime = nanoTime;
        this.sleep = sleep;
        this.origin = nanoTime.getAsLong();
        this.reporters = new CrowdMeter(nanoTime);
    }

    /** Whether there is a crowd now; who asks does not add to it. */
    boolean isCrowded() {
        return reporters.isBurst();
    }

    /** The first one sets a timer and wakes the others: each timer would wake two threads. */
    private void awaitNext() {
        long now = nanoTime.getAsLong() - origin;
        long every = EVERY.toNanos();
        long at = Math.ceilDiv(now + LEAST.toNanos(), every) * every;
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

    /** One connection, and confined to its reader. However much it sends, it is no crowd. */
    final class Member {
        private long countedIn = Long.MIN_VALUE;

        /** Lets a report that has just come wait for the next beat; false without a crowd. */
        boolean await() {
            long second = reporters.second();
            if (countedIn != second) {
                countedIn = second;
                reporters.add();
            }
            boolean isCrowded = isCrowded();
            if (isCrowded) {
                awaitNext();
            }
            return isCrowded;
        }
    }
}
