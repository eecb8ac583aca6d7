package dev.myriarch.sim;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram of the server's response times. It has eight buckets for each doubling, so a
 * percentile is accurate to about 10 percent. Thread-safe.
 */
final class LatencyHistogram {
    private static final int STEPS = 8;
    private static final int BUCKETS = 40 * STEPS;

    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);

    void add(long nanos) {
        counts.incrementAndGet(bucket(Math.max(1, nanos / 1000)));
    }

    private static int bucket(long micros) {
        double steps = Math.log((double) micros) / Math.log(2) * STEPS;
        return Math.min(BUCKETS - 1, (int) steps);
    }

    /**
     * The time that this share of the answers since the last call took at most, and begins anew;
     * zero without answers.
     */
    Duration takePercentile(double share) {
        long[] taken = new long[BUCKETS];
        long total = 0;
        for (int i = 0; i < BUCKETS; i++) {
            taken[i] = counts.getAndSet(i, 0);
            total += taken[i];
        }
        long below = 0;
        for (int i = 0; i < BUCKETS; i++) {
            below += taken[i];
            if (total > 0 && below >= share * total) {
                return Duration.ofNanos((long) (1000 * Math.pow(2, (i + 1.0) / STEPS)));
            }
        }
        return Duration.ZERO;
    }
}
