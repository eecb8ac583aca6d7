package dev.myriarch.delivery.opamp.throttle;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many agent messages are processed at once; the others wait for a permit in arrival
 * order. The virtual thread scheduler is not fair: without a limit, a replica that is short of CPU
 * keeps starting new messages while its open transactions and its lease time out.
 *
 * <p>The permit is bound to a scoped value, so that code further down the call stack can {@link
 * #releasePermit} before it blocks. Thread-safe.
 */
public final class MessageConcurrencyLimiter {
    private static final ScopedValue<Permit> HELD = ScopedValue.newInstance();

    private final Semaphore free;
    private final Duration acquireTimeout;
    private volatile long lastWait;

    /**
     * @param acquireTimeout after this time a message proceeds without a permit
     */
    MessageConcurrencyLimiter(int maxConcurrent, Duration acquireTimeout) {
        this.free = new Semaphore(maxConcurrent, true);
        this.acquireTimeout = acquireTimeout;
    }

    /** Confined to the thread that took it. */
    private final class Permit {
        private boolean isHeld = acquire();

        void release() {
            if (isHeld) {
                isHeld = false;
                free.release();
            }
        }
    }

    <T> T run(Supplier<T> work) {
        Permit permit = new Permit();
        try {
            return ScopedValue.where(HELD, permit).call(work::get);
        } finally {
            permit.release();
        }
    }

    /** Releases the permit of this thread, if any, before a wait that an agent can prolong. */
    public static void releasePermit() {
        if (HELD.isBound()) {
            HELD.get().release();
        }
    }

    int waiting() {
        return free.getQueueLength();
    }

    /** How long the latest message has waited; zero when none is waiting. */
    Duration delay() {
        return free.hasQueuedThreads() ? Duration.ofNanos(lastWait) : Duration.ZERO;
    }

    private boolean acquire() {
        long arrival = System.nanoTime();
        try {
            return free.tryAcquire(acquireTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lastWait = System.nanoTime() - arrival;
        }
    }
}
