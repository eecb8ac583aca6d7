package dev.myriarch.lib.http.net;

import dev.myriarch.lib.base.TokenBucket;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A token bucket per key, at most {@code maxKeys} of them. A bucket that is full again is
 * forgotten, being like a new one. While there is no room, all new keys share one bucket, so that a
 * caller with many addresses can neither grow the map nor push its own empty bucket out.
 * Thread-safe.
 */
public final class RateLimiter {
    private static final String OVERFLOW = "";

    private final Rate rate;
    private final int maxKeys;
    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    // In the order of the last use, so that the first one was left alone the longest.
    private final Map<String, TokenBucket> buckets = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param perSecond tokens that come back per second
     * @param burst tokens of a full bucket
     */
    public record Rate(double perSecond, double burst) {
        public Rate {
            if (!(perSecond > 0) || !(burst >= 1)) {
                throw new IllegalArgumentException("perSecond must be positive, burst at least 1");
            }
        }
    }

    public RateLimiter(Rate rate, int maxKeys, InstantSource clock) {
        if (maxKeys < 1) {
            throw new IllegalArgumentException("maxKeys must be positive");
        }
        this.rate = rate;
        this.maxKeys = maxKeys;
        this.clock = clock;
    }

    /** Takes a token of {@code key}; false when there is none. */
    public boolean tryAcquire(String key) {
        Instant now = clock.instant();
        lock.lock();
        try {
            return bucket(key, now).tryTake(now);
        } finally {
            lock.unlock();
        }
    }

    /** Takes a token of {@code key} even if there is none, see {@link TokenBucket#take}. */
    public void acquire(String key) {
        Instant now = clock.instant();
        lock.lock();
        try {
            bucket(key, now).take(now);
        } finally {
            lock.unlock();
        }
    }

    private TokenBucket bucket(String key, Instant now) {
        return buckets.computeIfAbsent(
                slot(key, now), _ -> new TokenBucket(rate.perSecond(), rate.burst(), now));
    }

    /** How many tokens {@code key} could take now. */
    public int available(String key) {
        Instant now = clock.instant();
        lock.lock();
        try {
            TokenBucket bucket = buckets.get(slot(key, now));
            return bucket == null ? (int) rate.burst() : bucket.available(now);
        } finally {
            lock.unlock();
        }
    }

    private String slot(String key, Instant now) {
        return buckets.containsKey(key) || makeRoom(now) ? key : OVERFLOW;
    }

    private boolean makeRoom(Instant now) {
        Iterator<TokenBucket> oldest = buckets.values().iterator();
        while (buckets.size() >= maxKeys && oldest.hasNext()) {
            if (!oldest.next().isFull(now)) {
                return false;
            }
            oldest.remove();
        }
        return true;
    }
}
