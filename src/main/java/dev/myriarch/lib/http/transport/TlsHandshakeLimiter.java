package dev.myriarch.lib.http.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Limits how many threads compute a TLS handshake step at once, so that in a reconnect storm the
 * CPU goes to handshakes that will complete. Handshakes in progress have priority. New ones wait in
 * a short queue, served round-robin by client, or are rejected. A permit covers only computation,
 * never I/O: otherwise a few silent peers would block all others. Thread-safe.
 */
public final class TlsHandshakeLimiter {
    /**
     * Below the per-client limit of {@code PreUpgradeConnectionLimiter}. That limiter closes the
     * oldest connections first, which are the next ones to get a handshake permit.
     */
    static final int MAX_WAITING = 200;

    /** A peer that has waited longer may give up before its request is answered. */
    static final Duration MAX_WAIT = Duration.ofSeconds(5);

    /** While the server is overloaded, a new handshake waits this many times its duration. */
    private static final int PAUSE_FACTOR = 9;

    static final Duration MAX_PAUSE = Duration.ofMillis(250);

    /** A handshake was not begun because too many others wait. */
    public static final class BusyException extends IOException {
        private static final long serialVersionUID = 1;

        BusyException() {
            super("too many handshakes are waiting");
        }
    }

    private record Waiter(long since, CompletableFuture<Boolean> admitted) {}

    private final LongSupplier nanoTime;
    private final Deque<Waiter> begun = new ArrayDeque<>();

    /** New handshakes by client, in the order of their turns. No queue is empty. */
    private final SequencedMap<String, Deque<Waiter>> queues = new LinkedHashMap<>();

    private int waiting;
    private int free;
    private volatile BooleanSupplier overloaded = () -> false;
    private volatile long lastFirstStepNanos;

    /** With a permit for each core. */
    public TlsHandshakeLimiter() {
        this(Runtime.getRuntime().availableProcessors(), System::nanoTime);
    }

    TlsHandshakeLimiter(int permits, LongSupplier nanoTime) {
        this.free = permits;
        this.nanoTime = nanoTime;
    }

    /**
     * While the condition holds, new handshakes get about a tenth of the CPU. An overloaded server
     * rejects most of their requests, and needs the CPU for the clients that it has admitted.
     */
    public void throttleWhile(BooleanSupplier condition) {
        overloaded = condition;
    }

    /** How long a new handshake waits, with its permit, before its first step. */
    Duration pause() {
        return overloaded.getAsBoolean()
                ? Duration.ofNanos(Math.min(MAX_PAUSE.toNanos(), PAUSE_FACTOR * lastFirstStepNanos))
                : Duration.ZERO;
    }

    /** Runs the step with the key exchange and the signature. The caller has a permit. */
    void runFirstStep(Runnable step) {
        long start = nanoTime.getAsLong();
        step.run();
        lastFirstStepNanos = nanoTime.getAsLong() - start;
    }

    /** When it is full, there is still room at the expense of a client that has more waiting. */
    synchronized boolean hasRoomFor(String client) {
        if (waiting < MAX_WAITING) {
            return true;
        }
        Deque<Waiter> own = queues.get(client);
        return longestQueue().size() > (own == null ? 0 : own.size()) + 1;
    }

    /** Requests a permit for a first step. A caller that gets true must call {@link #leave}. */
    synchronized CompletableFuture<Boolean> begin(String client) {
        if (free > 0) {
            return proceed();
        }
        if (!hasRoomFor(client)) {
            return CompletableFuture.completedFuture(false);
        }
        if (waiting == MAX_WAITING) {
            longestQueue().removeFirst().admitted().complete(false);
        } else {
            waiting++;
        }
        return join(queues.computeIfAbsent(client, _ -> new ArrayDeque<>()));
    }

    /** Like {@link #begin} for a later step, which is never refused. */
    synchronized CompletableFuture<Boolean> proceed() {
        if (free == 0) {
            return join(begun);
        }
        free--;
        return CompletableFuture.completedFuture(true);
    }

    /** Releases the permit to the next waiting handshake. */
    synchronized void leave() {
        if (!begun.isEmpty()) {
            begun.removeFirst().admitted().complete(true);
            return;
        }
        while (!queues.isEmpty()) {
            Map.Entry<String, Deque<Waiter>> queue = queues.pollFirstEntry();
            if (admitFrom(queue.getValue())) {
                if (!queue.getValue().isEmpty()) {
                    queues.putLast(queue.getKey(), queue.getValue());
                }
                return;
            }
        }
        free++;
    }

    /** False when all in the queue had waited too long. */
    private boolean admitFrom(Deque<Waiter> queue) {
        boolean admitted = false;
        while (!admitted && !queue.isEmpty()) {
            Waiter next = queue.removeFirst();
            waiting--;
            admitted = nanoTime.getAsLong() - next.since() <= MAX_WAIT.toNanos();
            next.admitted().complete(admitted);
        }
        return admitted;
    }

    private CompletableFuture<Boolean> join(Deque<Waiter> queue) {
        Waiter waiter = new Waiter(nanoTime.getAsLong(), new CompletableFuture<>());
        queue.addLast(waiter);
        return waiter.admitted();
    }

    private Deque<Waiter> longestQueue() {
        return Collections.max(queues.values(), Comparator.comparingInt(Deque::size));
    }
}
