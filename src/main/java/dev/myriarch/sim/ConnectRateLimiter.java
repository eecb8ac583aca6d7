package dev.myriarch.sim;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;

/** Limits the rate of new connections, except during a deliberate reconnect storm. Thread-safe. */
final class ConnectRateLimiter {
    private final InstantSource clock;
    private final BiConsumer<Instant, Runnable> alarms;
    private final ReentrantLock lock = new ReentrantLock();

    /** While somebody waits, one alarm is set for {@link #next}. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private volatile double perSecond;
    private Instant next = Instant.MIN;
    private volatile Instant rushUntil = Instant.MIN;

    /**
     * @param alarms runs something at a time, on a thread of its own
     */
    ConnectRateLimiter(
            double perSecond, InstantSource clock, BiConsumer<Instant, Runnable> alarms) {
        this.perSecond = perSecond;
        this.clock = clock;
        this.alarms = alarms;
    }

    /** Counts after the next turn, also for those who wait already. */
    void rate(double perSecond) {
        this.perSecond = perSecond;
    }

    /** Runs {@code connect} when its turn has come; on this thread, if that is now. */
    void take(Runnable connect) {
        Instant now = clock.instant();
        if (now.isBefore(rushUntil) || !joins(connect, now)) {
            connect.run();
        }
    }

    /** False when there is no need to wait. */
    private boolean joins(Runnable connect, Instant now) {
        lock.lock();
        try {
            if (waiting.isEmpty()) {
                if (!next.isAfter(now)) {
                    next = after(now);
                    return false;
                }
                alarms.accept(next, this::release);
            }
            waiting.add(connect);
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void release() {
        Instant now = clock.instant();
        lock.lock();
        try {
            while (!waiting.isEmpty() && !next.isAfter(now)) {
                alarms.accept(next, waiting.remove());
                next = after(next);
            }
            if (!waiting.isEmpty()) {
                alarms.accept(next, this::release);
            }
        } finally {
            lock.unlock();
        }
    }

    private Instant after(Instant turn) {
        return turn.plusNanos((long) (1e9 / perSecond));
    }

    /** Until then nobody has to join the line. */
    void rush(Instant until) {
        rushUntil = until;
    }
}
