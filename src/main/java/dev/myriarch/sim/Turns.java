package dev.myriarch.sim;

import java.time.Instant;
import java.util.concurrent.locks.ReentrantLock;

/** Spreads connections over time, except when everybody comes at once on purpose. Thread-safe. */
final class Turns {
    private final ReentrantLock lock = new ReentrantLock();
    private volatile double perSecond;
    private Instant next = Instant.MIN;
    private Instant rushUntil = Instant.MIN;

    Turns(double perSecond) {
        this.perSecond = perSecond;
    }

    /** Whoever has a turn already keeps it. */
    void rate(double perSecond) {
        this.perSecond = perSecond;
    }

    /** The time at which the next connection may begin. */
    Instant take(Instant now) {
        lock.lock();
        try {
            if (now.isBefore(rushUntil)) {
                return now;
            }
            Instant turn = next.isAfter(now) ? next : now;
            next = turn.plusNanos((long) (1e9 / perSecond));
            return turn;
        } finally {
            lock.unlock();
        }
    }

    /** Until then nobody waits. */
    void rush(Instant until) {
        lock.lock();
        try {
            rushUntil = until;
        } finally {
            lock.unlock();
        }
    }
}
