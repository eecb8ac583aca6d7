package dev.myriarch.lib.base;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Makes clients wait that fail too often. Success costs nothing, so a busy client with a valid
 * credential is never stopped by its own traffic. Clients are counted by the key that http gives
 * them, one per IPv4 address or IPv6 /64 network. Thread-safe; remembers a bounded number of
 * clients, the longest unseen ones are forgotten first.
 */
public final class FailureLimiter {
    private static final int MAX_CLIENTS = 10_000;

    private final InstantSource clock;
    private final double perSecond;
    private final int burst;
    private final ReentrantLock lock = new ReentrantLock();
    private final BoundedCache<String, TokenBucket> failures = BoundedCache.lru(MAX_CLIENTS);

    public FailureLimiter(InstantSource clock, int perMinute) {
        this(clock, perMinute / 60.0, perMinute);
    }

    /**
     * @param burst failures that are free; then {@code perSecond} more
     */
    public FailureLimiter(InstantSource clock, double perSecond, int burst) {
        this.clock = clock;
        this.perSecond = perSecond;
        this.burst = burst;
    }

    /**
     * Counts a failure. Where the result is not known yet it is counted all the same, so that tries
     * at the same time cannot pass the limit together; {@link #takeBack} ends that.
     *
     * @return zero when it was counted; otherwise how long the client has to wait before it tries
     */
    public Duration count(String client) {
        Instant now = clock.instant();
        lock.lock();
        try {
            TokenBucket left =
                    failures.computeIfAbsent(client, _ -> new TokenBucket(perSecond, burst, now));
            return left.tryTake(now) ? Duration.ZERO : left.untilNext(now);
        } finally {
            lock.unlock();
        }
    }

    /** Takes back a failure that was none. */
    public void takeBack(String client) {
        lock.lock();
        try {
            TokenBucket left = failures.get(client);
            if (left != null) {
                left.giveBack();
            }
        } finally {
            lock.unlock();
        }
    }
}
