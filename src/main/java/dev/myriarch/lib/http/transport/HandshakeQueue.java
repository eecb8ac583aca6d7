package dev.myriarch.lib.http.transport;

import dev.myriarch.lib.http.net.AdmissionCapacity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which TLS handshake gets the CPU next (ADR 0026). There is a permit for each core, which
 * covers computation and never I/O. Handshakes in progress come first. Then the {@link Kind}s take
 * turns, so that none can starve another, and within a kind the clients take turns.
 *
 * <p>Of one client, the newest connection starts first. The last agent of a storm is admitted no
 * later for that, and a probe that arrives during the storm does not wait behind all of them.
 *
 * <p>The listener limits how many connections wait and for how long, and cancels their turns.
 * Thread-safe.
 */
public final class HandshakeQueue {
    /** New agents between the start of their handshake and their first response. */
    static final int MAX_STARTED = 200;

    /**
     * How long one of them is counted at most. It is short, so that stalled handshakes and slow
     * links leave 400 starts a second, for which the clients take turns.
     */
    static final Duration STARTED_FOR = Duration.ofMillis(500);

    /** Capacity and slots return without an event, so what lacked them is tried again. */
    private static final Duration RETRY = Duration.ofMillis(10);

    /** Clients of a kind that one retry asks, in turns, because it holds the lock meanwhile. */
    static final int MAX_RETRIED = 256;

    /**
     * A retry that is this late shows that threads queue for the CPU. The scheduler has no
     * priorities, so every further new agent would delay each step of a user's request.
     */
    static final Duration MAX_LAG = Duration.ofMillis(20);

    /**
     * New agents, and as many bulk handshakes, that start between two retries while the CPU keeps
     * up. Otherwise one bulk handshake starts for each permit, and one new agent; and each
     * handshake lets one of every lower kind follow.
     */
    static final int STARTS_PER_PERMIT = 4;

    /** Go's HTTP client gives up after this. Its next attempt must count as the newest. */
    static final Duration MAX_BULK_WAIT = Duration.ofSeconds(10);

    /** With so few waiting clients, a long wait may be no more than one client's own flood. */
    static final int FEW_CLIENTS = 10;

    /** What a connection waits for. */
    public enum Kind {
        /** The CPU only. */
        PRIORITY,
        /**
         * The CPU only, but after a restart thousands of them do, such as for self-telemetry. The
         * newest client starts first: in order of arrival, an overloaded replica would compute each
         * handshake just when its client gives up.
         */
        BULK,
        /** Also the {@link AdmissionCapacity}. */
        NEW_AGENT
    }

    /**
     * @param key see {@code ClientKey}
     * @param port of the listener, so that one address has a turn on each listener
     */
    public record Client(String key, int port) {}

    private final LongSupplier nanoTime;
    private final Executor retries;
    private final Deque<CompletableFuture<Boolean>> inProgress = new ArrayDeque<>();
    private final Line priority = new Line();
    private final Line bulk = new Line();
    private final Line newAgents = new Line();

    /** In the order of their next turns. */
    private final SequencedSet<Line> lines =
            new LinkedHashSet<>(List.of(priority, bulk, newAgents));

    /** The turns in {@link #bulk}, the oldest first. */
    private final SequencedSet<Turn> bulkArrivals = new LinkedHashSet<>();

    /** New agents that will use capacity and have not yet, the oldest first. */
    private final SequencedSet<Turn> started = new LinkedHashSet<>();

    private final Map<String, Integer> startedByClient = new HashMap<>();
    private @Nullable AdmissionCapacity capacity;
    private final int permits;
    private int agentStartsLeft;
    private int bulkStartsLeft;
    private int free;
    private boolean retryIsScheduled;

    /** With a permit for each core. */
    public HandshakeQueue() {
        this(
                Runtime.getRuntime().availableProcessors(),
                System::nanoTime,
                CompletableFuture.delayedExecutor(
                        RETRY.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread));
    }

    /**
     * @param retries runs a task after a short delay
     */
    HandshakeQueue(int permits, LongSupplier nanoTime, Executor retries) {
        this.free = permits;
        this.permits = permits;
        this.agentStartsLeft = STARTS_PER_PERMIT * permits;
        this.bulkStartsLeft = agentStartsLeft;
        this.nanoTime = nanoTime;
        this.retries = retries;
    }

    /** The waiting connections of one kind. A client is in one of the maps, and never empty. */
    private static final class Line {
        /** In the order of their turns; a client's connections in the order of arrival. */
        private final SequencedMap<Client, SequencedSet<Turn>> ready = new LinkedHashMap<>();

        /** Clients that lacked capacity or a slot, until a retry reaches them. */
        private final SequencedMap<Client, SequencedSet<Turn>> paused = new LinkedHashMap<>();

        private SequencedMap<Client, SequencedSet<Turn>> holding(Client client) {
            return paused.containsKey(client) ? paused : ready;
        }

        private void add(Turn turn) {
            if (turn.kind == Kind.BULK && !holding(turn.client).containsKey(turn.client)) {
                ready.putFirst(turn.client, new LinkedHashSet<>());
            }
            holding(turn.client).computeIfAbsent(turn.client, _ -> new LinkedHashSet<>()).add(turn);
        }

        private void remove(Turn turn) {
            holding(turn.client)
                    .computeIfPresent(
                            turn.client,
                            (_, turns) -> turns.remove(turn) && turns.isEmpty() ? null : turns);
        }
    }

    /** One connection, from its ClientHello until its first response. */
    public final class Turn implements AutoCloseable {
        private final Client client;
        private final Kind kind;
        private final BooleanSupplier takeSlot;
        private final long joinedAt = nanoTime.getAsLong();
        private final CompletableFuture<Boolean> permit = new CompletableFuture<>();
        private long startedAt;
        private volatile Duration delay = Duration.ZERO;

        private Turn(Client client, Kind kind, BooleanSupplier takeSlot) {
            this.client = client;
            this.kind = kind;
            this.takeSlot = takeSlot;
        }

        /** True with a permit, to be {@linkplain #release released}; false once cancelled. */
        CompletableFuture<Boolean> permit() {
            return permit;
        }

        /** Ends the wait, if it is not over. Takes no lock. */
        void cancel() {
            permit.complete(false);
        }

        /** Whether it waits, or has waited, for the {@link AdmissionCapacity}. */
        public boolean isNewAgent() {
            return kind == Kind.NEW_AGENT;
        }

        /**
         * How long the oldest connection of its client had waited when this one started; in a storm
         * of {@link Kind#BULK}, that of any client.
         */
        public Duration delay() {
            return delay;
        }

        /** The connection has its first response, or has ended. */
        @Override
        public void close() {
            cancel();
            synchronized (HandshakeQueue.this) {
                line(kind).remove(this);
                bulkArrivals.remove(this);
                forget(this);
                dispatch();
            }
        }
    }

    /**
     * @param takeSlot called just before the handshake starts; while it is false, the client waits
     */
    public synchronized Turn join(Client client, Kind kind, BooleanSupplier takeSlot) {
        Turn turn = new Turn(client, kind, takeSlot);
        line(kind).add(turn);
        if (kind == Kind.BULK) {
            bulkArrivals.add(turn);
        }
        dispatch();
        return turn;
    }

    /** Without it, new agents are limited by {@link #MAX_STARTED} alone. */
    public synchronized void paceBy(AdmissionCapacity admission) {
        capacity = admission;
    }

    /** Requests a permit for a step of a handshake in progress, to be released. */
    synchronized CompletableFuture<Boolean> proceed() {
        CompletableFuture<Boolean> permit = new CompletableFuture<>();
        inProgress.addLast(permit);
        dispatch();
        return permit;
    }

    synchronized void release() {
        free++;
        dispatch();
    }

    private Line line(Kind kind) {
        return switch (kind) {
            case PRIORITY -> priority;
            case BULK -> bulk;
            case NEW_AGENT -> newAgents;
        };
    }

    private void dispatch() {
        while (free > 0 && grantNext()) {
            free--;
        }
        boolean lacksRoom = lines.stream().anyMatch(line -> !line.paused.isEmpty());
        if (!retryIsScheduled
                && (lacksRoom || !bulk.ready.isEmpty() || !newAgents.ready.isEmpty())) {
            retryIsScheduled = true;
            long due = nanoTime.getAsLong() + RETRY.toNanos();
            retries.execute(() -> retry(due));
        }
    }

    private synchronized void retry(long due) {
        retryIsScheduled = false;
        boolean isLate = nanoTime.getAsLong() - due > MAX_LAG.toNanos();
        agentStartsLeft = isLate ? 1 : STARTS_PER_PERMIT * permits;
        bulkStartsLeft = isLate ? permits : STARTS_PER_PERMIT * permits;
        while (!bulkArrivals.isEmpty()
                && waited(bulkArrivals.getFirst()).compareTo(MAX_BULK_WAIT) > 0) {
            Turn expired = bulkArrivals.removeFirst();
            bulk.remove(expired);
            expired.cancel();
        }
        for (Line line : lines) {
            for (int i = 0; i < MAX_RETRIED && !line.paused.isEmpty(); i++) {
                Map.Entry<Client, SequencedSet<Turn>> longest = line.paused.pollFirstEntry();
                line.ready.put(longest.getKey(), longest.getValue());
            }
        }
        dispatch();
    }

    private boolean grantNext() {
        if (!inProgress.isEmpty()) {
            return inProgress.removeFirst().complete(true);
        }
        for (Line line : List.copyOf(lines)) {
            boolean mayStart =
                    line == newAgents ? admitsAgent() : line == priority || bulkStartsLeft > 0;
            if (mayStart && startNext(line)) {
                lines.addLast(line);
                return true;
            }
        }
        return false;
    }

    private boolean admitsAgent() {
        long now = nanoTime.getAsLong();
        while (!started.isEmpty() && now - started.getFirst().startedAt > STARTED_FOR.toNanos()) {
            forget(started.getFirst());
        }
        return !newAgents.ready.isEmpty()
                && agentStartsLeft > 0
                && started.size() < MAX_STARTED
                && (capacity == null || started.size() < capacity.total());
    }

    private boolean startNext(Line line) {
        while (!line.ready.isEmpty()) {
            Map.Entry<Client, SequencedSet<Turn>> next = line.ready.pollFirstEntry();
            SequencedSet<Turn> turns = next.getValue();
            Turn newest = turns.getLast();
            if (!newest.permit.isDone() && !hasRoom(newest)) {
                line.paused.put(next.getKey(), turns);
                continue;
            }
            boolean isStorm = newest.kind == Kind.BULK && bulk.ready.size() > FEW_CLIENTS;
            newest.delay = waited((isStorm ? bulkArrivals : turns).getFirst());
            bulkArrivals.remove(newest);
            turns.removeLast();
            if (!turns.isEmpty()) {
                line.ready.put(next.getKey(), turns);
            }
            if (start(newest)) {
                return true;
            }
        }
        return false;
    }

    private Duration waited(Turn turn) {
        return Duration.ofNanos(nanoTime.getAsLong() - turn.joinedAt);
    }

    private boolean hasRoom(Turn turn) {
        String key = turn.client.key();
        return (turn.kind != Kind.NEW_AGENT
                        || capacity == null
                        || startedByClient.getOrDefault(key, 0) < capacity.forClient(key))
                && turn.takeSlot.getAsBoolean();
    }

    /** False when the turn was cancelled. */
    private boolean start(Turn turn) {
        if (!turn.permit.complete(true)) {
            return false;
        }
        if (turn.kind == Kind.NEW_AGENT) {
            agentStartsLeft--;
            turn.startedAt = nanoTime.getAsLong();
            started.add(turn);
            startedByClient.merge(turn.client.key(), 1, Integer::sum);
        } else {
            // Otherwise a storm of one kind would cause the lag that stops the lower ones.
            agentStartsLeft = Math.max(1, agentStartsLeft);
            bulkStartsLeft =
                    turn.kind == Kind.BULK ? bulkStartsLeft - 1 : Math.max(1, bulkStartsLeft);
        }
        return true;
    }

    private void forget(Turn turn) {
        if (started.remove(turn)) {
            startedByClient.computeIfPresent(
                    turn.client.key(), (_, count) -> count > 1 ? count - 1 : null);
        }
    }
}
