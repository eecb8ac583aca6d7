package dev.myriarch.delivery.opamp;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Authenticated WebSocket requests that wait for the replica's admission rate, the oldest first. It
 * has no rate of its own, and each request holds a connection slot, which limits their number.
 * Thread-safe.
 */
final class WaitingUpgrades {
    /** Supervisors and updaters give up after 45 seconds, which include their TLS handshake. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /** Capacity returns without an event. */
    private static final Executor SOON =
            CompletableFuture.delayedExecutor(
                    20, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final BooleanSupplier tryAdmit;
    private final Deque<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();

    WaitingUpgrades(BooleanSupplier tryAdmit) {
        this.tryAdmit = tryAdmit;
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Blocks; false if the request was not admitted in time. */
    boolean await() {
        var turn = new CompletableFuture<Boolean>();
        synchronized (this) {
            if (waiting.isEmpty()) {
                SOON.execute(this::admit);
            }
            waiting.add(turn);
        }
        return turn.completeOnTimeout(false, MAX_WAIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private synchronized void admit() {
        while (!waiting.isEmpty() && (waiting.getFirst().isDone() || tryAdmit.getAsBoolean())) {
            waiting.removeFirst().complete(true);
        }
        if (!waiting.isEmpty()) {
            SOON.execute(this::admit);
        }
    }
}
