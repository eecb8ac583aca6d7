package dev.myriarch.opamp;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many messages are worked on at once; the others wait in the order in which they came.
 * The scheduler of virtual threads is not fair: without a limit, a replica that is short of CPU
 * keeps starting new messages while its open transactions and its lease time out. Thread-safe.
 */
final class Workplaces {
    private static final ScopedValue<Place> HELD = ScopedValue.newInstance();

    private final Semaphore free;
    private final Duration patience;
    private volatile long lastWait;

    /**
     * @param patience after this time a message goes on without a place
     */
    Workplaces(int most, Duration patience) {
        this.free = new Semaphore(most, true);
        this.patience = patience;
    }

    /** Confined to the thread that took it. */
    private final class Place {
        private boolean isHeld = take();

        void leave() {
            if (isHeld) {
                isHeld = false;
                free.release();
            }
        }
    }

    <T> T run(Supplier<T> work) {
        Place place = new Place();
        try {
            return ScopedValue.where(HELD, place).call(work::get);
        } finally {
            place.leave();
        }
    }

    /** Gives up the place of this thread, if any, before a wait that an agent can prolong. */
    static void stepAside() {
        if (HELD.isBound()) {
            HELD.get().leave();
        }
    }

    int waiting() {
        return free.getQueueLength();
    }

    /** How long the latest message has waited; zero when nobody waits. */
    Duration delay() {
        return free.hasQueuedThreads() ? Duration.ofNanos(lastWait) : Duration.ZERO;
    }

    private boolean take() {
        long came = System.nanoTime();
        try {
            return free.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lastWait = System.nanoTime() - came;
        }
    }
}
