package dev.myriarch.lib.http.server;

import dev.myriarch.lib.http.net.ClientKey;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.transport.ConnectionRegistry;
import dev.myriarch.lib.http.transport.HttpConnection;
import dev.myriarch.lib.http.transport.HttpConnection.Worth;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Limits the connections that are not upgraded, in total and per client. Every agent starts as such
 * a connection, so idle peers must not hold all the slots. At a limit it closes connections on
 * which the server waits for the peer: anonymous ones first, and of those the oldest.
 *
 * <p>With TLS, a connection is among the {@link PendingHandshakes} first, and takes its slot when
 * its handshake starts. Thread-safe; one thread at a time calls {@link #enter} or {@link #start}.
 */
final class PreUpgradeConnectionLimiter {
    /** Of the slots, so many are made free at once, because looking for them takes time. */
    private static final int PART = 16;

    /**
     * Nobody is closed before that. In a burst it is the server that keeps peers waiting, and
     * whoever closed them for the next ones would serve nobody.
     */
    private static final long MIN_AGE = TimeUnit.SECONDS.toNanos(1);

    /** How long a newcomer may wait until others are old enough. */
    private static final long MAX_WAIT = 2 * MIN_AGE;

    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(20);

    private final HttpLimits.PreUpgrade limits;

    /** With the key of their client. */
    private final Map<HttpConnection, String> present = new ConcurrentHashMap<>();

    private final Map<String, Integer> perClient = new ConcurrentHashMap<>();
    private final LongAdder displaced = new LongAdder();
    private final Set<HttpConnection> reserved = ConcurrentHashMap.newKeySet();
    private final Semaphore reservedSlots;
    private final Set<HttpConnection> polling = ConcurrentHashMap.newKeySet();
    private final IntSupplier freeUpgradeSlots;
    private final PendingHandshakes pending = new PendingHandshakes();

    /** Nano time of the last search that found no slot for a handshake. */
    private long foundFullAt = System.nanoTime() - PAUSE;

    /**
     * @param freeUpgradeSlots how many more connections could be upgraded
     */
    PreUpgradeConnectionLimiter(HttpLimits.PreUpgrade limits, IntSupplier freeUpgradeSlots) {
        this.freeUpgradeSlots = freeUpgradeSlots;
        this.limits = limits;
        reservedSlots = new Semaphore(limits.reserved());
    }

    /** Connections that were closed to make room. */
    long displaced() {
        return displaced.sum();
    }

    boolean isProxy(InetAddress address) {
        return limits.proxies().stream().anyMatch(proxy -> proxy.contains(address));
    }

    /** Without TLS. False when there is no slot; the caller closes the connection. */
    boolean enter(HttpConnection connection) {
        if (!clientHasRoom(connection)
                || !await(() ->
                        present.size() < limits.max() || makeRoom(limits.max(), _ -> true) > 0)) {
            return false;
        }
        add(connection);
        return true;
    }

    /**
     * With TLS. As many may be pending as there are slots here and for polls, which the heap
     * limits. They hold no slot against others, because they are closed when the listener is full.
     *
     * @return false when there is no room; the caller closes the connection
     */
    boolean enterPending(HttpConnection connection, ConnectionRegistry all) {
        boolean hasRoom =
                await(() -> {
                    if (pending.size() >= limits.max() + limits.polling()) {
                        closePending();
                    } else if (all.isFull()) {
                        int _ = makeRoom();
                    }
                    // A closed connection stays in the registry until its thread ends.
                    return pending.size() < limits.max() + limits.polling() && !all.isFull();
                });
        if (hasRoom) {
            pending.add(connection, client(connection));
        }
        return hasRoom;
    }

    /** Gives a pending connection its slot; false when it has to wait for one. Does not block. */
    boolean start(HttpConnection connection) {
        if (!clientHasRoom(connection)) {
            return false;
        }
        if (present.size() >= limits.max()) {
            // Every waiting client asks, and a search takes time.
            if (System.nanoTime() - foundFullAt < PAUSE) {
                return false;
            }
            if (makeRoom(limits.max(), _ -> true) == 0) {
                foundFullAt = System.nanoTime();
                return false;
            }
        }
        if (pending.remove(connection)) {
            connection.renew();
            add(connection);
        }
        return true;
    }

    private static String client(HttpConnection connection) {
        return ClientKey.of(connection.transport().remoteAddress().getAddress());
    }

    private boolean clientHasRoom(HttpConnection connection) {
        String client = client(connection);
        return isProxy(connection.transport().remoteAddress().getAddress())
                || perClient.getOrDefault(client, 0) < limits.maxPerClient()
                || makeRoom(limits.maxPerClient(), client::equals) > 0;
    }

    private void add(HttpConnection connection) {
        String client = client(connection);
        perClient.merge(client, 1, Integer::sum);
        present.put(connection, client);
    }

    /** Meanwhile further newcomers wait in the queue of the listening socket. */
    private boolean await(BooleanSupplier room) {
        long start = System.nanoTime();
        while (!room.getAsBoolean()) {
            if (System.nanoTime() - start > MAX_WAIT) {
                return false;
            }
            LockSupport.parkNanos(this, PAUSE);
        }
        return true;
    }

    /**
     * Moves a connection to a reserved slot, where it is never displaced and displaces no other.
     * Called by the connection's thread.
     *
     * @return false when all reserved slots are taken
     */
    boolean reserve(HttpConnection connection) {
        if (reserved.contains(connection) || polling.contains(connection)) {
            return true;
        }
        if (!reservedSlots.tryAcquire()) {
            return false;
        }
        leave(connection);
        reserved.add(connection);
        return true;
    }

    /**
     * Moves a connection to a free slot of the upgraded connections, where it is never displaced.
     * Without one it keeps its slot. Called by the connection's thread, for each poll.
     *
     * @return false when upgraded connections need the slot back, so that it has to be closed
     */
    boolean holdForPolls(HttpConnection connection) {
        int slots = Math.min(limits.polling(), freeUpgradeSlots.getAsInt());
        if (polling.contains(connection)) {
            return polling.size() <= slots;
        }
        if (!reserved.contains(connection) && polling.size() < slots) {
            leave(connection);
            polling.add(connection);
        }
        return true;
    }

    /**
     * Whether it has a slot apart from the ordinary ones. A proxy reuses a reserved one for any
     * request.
     */
    boolean hasExtraSlot(HttpConnection connection) {
        return polling.contains(connection) || reserved.contains(connection);
    }

    /** It was upgraded or closed. */
    void leave(HttpConnection connection) {
        pending.remove(connection);
        polling.remove(connection);
        if (reserved.remove(connection)) {
            reservedSlots.release();
        }
        String client = present.remove(connection);
        if (client != null) {
            perClient.computeIfPresent(client, (_, count) -> count > 1 ? count - 1 : null);
        }
    }

    /** Closes some, because connections or descriptors are used up; returns how many. */
    int makeRoom() {
        int closed = closePending();
        return closed > 0 ? closed : makeRoom(limits.max(), _ -> true);
    }

    private int closePending() {
        int closed = 0;
        for (HttpConnection connection : pending.firstToClose(1 + pending.size() / PART, MIN_AGE)) {
            // Its handshake may have started meanwhile.
            if (pending.remove(connection)) {
                displaced.increment();
                connection.abort();
                closed++;
            }
        }
        return closed;
    }

    private int makeRoom(int slots, Predicate<String> clients) {
        List<Candidate> candidates =
                present.entrySet().stream()
                        .filter(entry -> clients.test(entry.getValue()))
                        .filter(entry -> entry.getKey().waiting())
                        .map(entry -> new Candidate(entry.getKey()))
                        .toList();
        Worth least = firstToGo(candidates);
        List<HttpConnection> leastMissed =
                candidates.stream()
                        .filter(each -> each.worth == least && each.age >= MIN_AGE)
                        .sorted(Comparator.comparingLong(Candidate::age).reversed())
                        .limit(1 + slots / PART)
                        .map(Candidate::connection)
                        .toList();
        int closed = 0;
        for (HttpConnection connection : leastMissed) {
            // Its request may have arrived while the others were closed.
            if (connection.waiting() && present.containsKey(connection)) {
                leave(connection);
                displaced.increment();
                connection.abort();
                closed++;
            }
        }
        return closed;
    }

    /**
     * Known clients stay while strangers wait, even strangers too young to be displaced. But every
     * newcomer is such a stranger for a moment, so a few of them do not shield more idle ones.
     */
    private static Worth firstToGo(List<Candidate> candidates) {
        List<Candidate> strangers =
                candidates.stream().filter(each -> each.worth == Worth.STRANGER).toList();
        long idle = candidates.stream().filter(each -> each.worth == Worth.IDLE).count();
        if (idle > strangers.size() && strangers.stream().allMatch(each -> each.age < MIN_AGE)) {
            return Worth.IDLE;
        }
        return strangers.isEmpty() ? Worth.SERVED : Worth.STRANGER;
    }

    /** As it was when it was looked at: what changes cannot be sorted. */
    private record Candidate(HttpConnection connection, Worth worth, long age) {
        Candidate(HttpConnection connection) {
            this(connection, connection.worth(), System.nanoTime() - connection.since());
        }
    }
}
