package dev.myriarch.base;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets few at a time do what may take many megabytes and keep a processor busy; others wait a
 * while. The work runs on its {@link OwnThread}. Thread-safe.
 */
public final class Turns {
    private final Semaphore free;
    private final Duration patience;

    /**
     * @param patience how long somebody waits before they are told to come again
     */
    public Turns(int atATime, Duration patience) {
        this.free = new Semaphore(atATime, true);
        this.patience = patience;
    }

    /**
     * @throws MyriarchException when others take too long, or the server stops
     */
    public <T> T take(Supplier<T> work) {
        try {
            if (!free.tryAcquire(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new MyriarchException(
                        ErrorCode.TOO_MANY_REQUESTS,
                        "others are looking at configurations; try again soon");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MyriarchException(ErrorCode.UNAVAILABLE, "the server is stopping");
        }
        try {
            return OwnThread.call("turn", work::get);
        } finally {
            free.release();
        }
    }

    /** How many wait for a turn. */
    public int waiting() {
        return free.getQueueLength();
    }
}
