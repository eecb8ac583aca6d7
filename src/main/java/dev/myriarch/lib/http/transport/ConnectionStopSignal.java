package dev.myriarch.lib.http.transport;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Notifies one connection, once, that the server is shutting down. Thread-safe: every step is
 * atomic.
 */
public final class ConnectionStopSignal {
    private final AtomicReference<Runnable> action =
            new AtomicReference<>(ConnectionStopSignal::nothing);
    private volatile boolean given;

    public boolean given() {
        return given;
    }

    /** Gives the signal; the action runs in this call unless it ran already. */
    void give() {
        given = true;
        action.getAndSet(ConnectionStopSignal::nothing).run();
    }

    /** Sets what happens at the signal; at once when it was given before. */
    public void onSignal(Runnable next) {
        action.set(next);
        if (given) {
            action.getAndSet(ConnectionStopSignal::nothing).run();
        }
    }

    /** Forgets the action. */
    public void clear() {
        action.set(ConnectionStopSignal::nothing);
    }

    private static void nothing() {}
}
