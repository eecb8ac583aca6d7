package dev.myriarch.http;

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
import java.util.function.LongSupplier;

/**
 * Lets a few threads at a time compute a step of a TLS handshake, so that in a storm the CPU goes
 * to handshakes that will be completed. Those that have begun come first. New ones wait in a short
 * line, in which clients take turns, or are refused. Held around computing only: two silent peers
 * would block everybody else. Thread-safe.
 */
final class HandshakeGate {
    /**
     * Fewer than the places of one client among the {@link Guests}, who make room by closing the
     * oldest connections: the very ones whose turn has come.
     */
    static final int MAX_WAITING = 200;

    /** A peer that has waited longer may give up before its request is answered. */
    static final Duration MAX_WAIT = Duration.ofSeconds(5);

    /** A handshake was not begun because too many others wait. */
    static final class BusyException extends IOException {
        private static final long serialVersionUID = 1;

        BusyException() {
            super("too many handshakes are waiting");
        }
    }

    private record Waiter(long since, CompletableFuture<Boolean> admitted) {}

    private final LongSupplier nanoTime;
    private final Deque<Waiter> begun = new ArrayDeque<>();

    /** New handshakes by client, in the order of their turns. No line is empty. */
    private final SequencedMap<String, Deque<Waiter>> lines = new LinkedHashMap<>();

    private int waiting;
    private int free;

    /** With a place for each core. */
    HandshakeGate() {
        this(Runtime.getRuntime().availableProcessors(), System::nanoTime);
    }

    HandshakeGate(int places, LongSupplier nanoTime) {
        this.free = places;
        this.nanoTime = nanoTime;
    }

    /** When it is full, there is still room at the expense of a client that has more waiting. */
    synchronized boolean hasRoomFor(String client) {
        if (waiting < MAX_WAITING) {
            return true;
        }
        Deque<Waiter> own = lines.get(client);
        return longestLine().size() > (own == null ? 0 : own.size()) + 1;
    }

    /** Asks for a place for a first step. Whoever is answered with true must {@link #leave}. */
    synchronized CompletableFuture<Boolean> begin(String client) {
        if (free > 0) {
            return proceed();
        }
        if (!hasRoomFor(client)) {
            return CompletableFuture.completedFuture(false);
        }
        if (waiting == MAX_WAITING) {
            longestLine().removeFirst().admitted().complete(false);
        } else {
            waiting++;
        }
        return join(lines.computeIfAbsent(client, _ -> new ArrayDeque<>()));
    }

    /** Like {@link #begin} for a later step, which is never refused. */
    synchronized CompletableFuture<Boolean> proceed() {
        if (free == 0) {
            return join(begun);
        }
        free--;
        return CompletableFuture.completedFuture(true);
    }

    /** Hands the place to whoever is next. */
    synchronized void leave() {
        if (!begun.isEmpty()) {
            begun.removeFirst().admitted().complete(true);
            return;
        }
        while (!lines.isEmpty()) {
            Map.Entry<String, Deque<Waiter>> line = lines.pollFirstEntry();
            if (admitFrom(line.getValue())) {
                if (!line.getValue().isEmpty()) {
                    lines.putLast(line.getKey(), line.getValue());
                }
                return;
            }
        }
        free++;
    }

    /** False when all in the line had waited too long. */
    private boolean admitFrom(Deque<Waiter> line) {
        boolean admitted = false;
        while (!admitted && !line.isEmpty()) {
            Waiter next = line.removeFirst();
            waiting--;
            admitted = nanoTime.getAsLong() - next.since() <= MAX_WAIT.toNanos();
            next.admitted().complete(admitted);
        }
        return admitted;
    }

    private CompletableFuture<Boolean> join(Deque<Waiter> line) {
        Waiter waiter = new Waiter(nanoTime.getAsLong(), new CompletableFuture<>());
        line.addLast(waiter);
        return waiter.admitted();
    }

    private Deque<Waiter> longestLine() {
        return Collections.max(lines.values(), Comparator.comparingInt(Deque::size));
    }
}
