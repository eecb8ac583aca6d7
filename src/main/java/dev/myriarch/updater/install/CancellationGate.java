package dev.myriarch.updater.install;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/** Lets an attempt be cancelled until the service is stopped, and not afterwards. Thread-safe. */
final class CancellationGate {
    private enum State {
        OPEN,
        CANCELLED,
        CLOSED
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
    private final CountDownLatch cancelled = new CountDownLatch(1);

    /** Whether it had, or has, an effect. */
    boolean cancel() {
        state.compareAndSet(State.OPEN, State.CANCELLED);
        if (isCancelled()) {
            cancelled.countDown();
        }
        return isCancelled();
    }

    boolean isCancelled() {
        return state.get() == State.CANCELLED;
    }

    /** From now on nothing cancels; false when it was cancelled before. */
    boolean close() {
        return state.compareAndSet(State.OPEN, State.CLOSED);
    }

    /** Opens when the attempt is cancelled. */
    CountDownLatch cancelled() {
        return cancelled;
    }
}
