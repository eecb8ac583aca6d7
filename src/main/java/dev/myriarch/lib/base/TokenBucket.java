package dev.myriarch.lib.base;

import java.time.Duration;
import java.time.Instant;

/**
 * A rate with a burst: starts full, each take costs one, and they come back with time. A clock that
 * is set back gives no token, and does not delay the next one. Not thread-safe; the owner locks.
 */
public final class TokenBucket {
    /** Threads read the clock before they get the lock, so times arrive slightly out of order. */
    private static final double MAX_REORDER_SECONDS = 1;

    private double perSecond;
    private double burst;
    private double level;
    private Instant filledAt;

    /**
     * @param perSecond how many come back per second, positive
     * @param burst how many there are at most
     */
    public TokenBucket(double perSecond, double burst, Instant now) {
        this.perSecond = perSecond;
        this.burst = burst;
        this.level = burst;
        this.filledAt = now;
    }

    /** Takes one, or says no. */
    public boolean tryTake(Instant now) {
        fill(now);
        if (level < 1) {
            return false;
        }
        level -= 1;
        return true;
    }

    /** Takes one even if there is none; the next ones come later, by one burst at most. */
    public void take(Instant now) {
        fill(now);
        level = Math.max(-burst, level - 1);
    }

    /** The new rate also applies to the time since the last use. */
    public void resize(double newPerSecond, double newBurst) {
        perSecond = newPerSecond;
        burst = newBurst;
        level = Math.clamp(level, -burst, burst);
    }

    /** Returns a token that was taken and not used. */
    public void giveBack() {
        level = Math.min(burst, level + 1);
    }

    /** How many could be taken now. */
    public int available(Instant now) {
        fill(now);
        return (int) Math.max(0, level);
    }

    public boolean isFull(Instant now) {
        fill(now);
        return level >= burst;
    }

    /** How long until one is there; zero when one is there now. */
    public Duration untilNext(Instant now) {
        fill(now);
        return level >= 1
                ? Duration.ZERO
                : Duration.ofMillis((long) Math.ceil((1 - level) / perSecond * 1000));
    }

    private void fill(Instant now) {
        double seconds = Duration.between(filledAt, now).toNanos() / 1e9;
        if (seconds > 0) {
            level = Math.min(burst, level + seconds * perSecond);
            filledAt = now;
        } else if (seconds < -MAX_REORDER_SECONDS) {
            filledAt = now;
        }
    }
}
