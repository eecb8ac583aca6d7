package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Detects two hosts with the same instance UID and host name that keep replacing each other's
 * session on this replica. A single host that reconnects reports on its new connection only, and
 * its sequence numbers continue, or start again after a restart. Thread-safe and bounded; the least
 * recently replaced agents are evicted first.
 */
final class SessionFlapDetector {
    /** So many replacements within {@link #WINDOW} indicate a clone. */
    private static final int FLAP_THRESHOLD = 4;

    /** As many of them have to go back in the sequence numbers. */
    private static final int BACKWARD = 2;

    private static final Duration WINDOW = Duration.ofSeconds(60);

    /** The heartbeat of a supervisor, with some delay. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(35);

    /** Polls come every 30 seconds, from either machine. */
    private static final Duration POLL_WINDOW = Duration.ofMinutes(10);

    private static final int POLLS_SET_BACK = 3;

    /** Where clients begin to count. */
    private static final long FIRST_SEQUENCE = 1;

    private static final int MAX_AGENTS = 1000;

    private final ReentrantLock lock = new ReentrantLock();
    private final BoundedCache<AgentId, Deque<Displacement>> recent = BoundedCache.lru(MAX_AGENTS);

    private final BoundedCache<AgentId, Deque<Instant>> setBack = BoundedCache.lru(MAX_AGENTS);

    private record Displacement(Instant at, boolean backward) {}

    /**
     * Counts that a connection is about to take the place of {@code older}.
     *
     * @param message the first one of the agent on the newer connection
     * @return true when the newer connection has to be that of another machine
     */
    boolean isClone(AgentSession older, AgentMessage message, Instant now) {
        AgentSession.Heard heard = older.heard();
        boolean silent = heard.at().isBefore(now.minus(HEARTBEAT));
        if (silent || isRestart(message)) {
            return false;
        }
        // A displaced client may be back before the first message of its rival is stored.
        OptionalLong last = older.lastSequence();
        boolean backward =
                last.isPresent() && Long.compareUnsigned(message.sequence(), last.getAsLong()) <= 0;
        return count(older.id(), new Displacement(now, backward));
    }

    /**
     * Counts a poll whose number is below the one before. A machine that was set back to a snapshot
     * does that once; two machines that poll under one UID do it every other time.
     *
     * @return true when the poll has to be that of another machine
     */
    boolean isPollingClone(AgentSession session, AgentMessage message, Instant now) {
        AgentSession.Heard heard = session.heard();
        if (heard.sequence().isEmpty()
                || isRestart(message)
                || Long.compareUnsigned(message.sequence(), heard.sequence().getAsLong()) >= 0) {
            return false;
        }
        lock.lock();
        try {
            Deque<Instant> known = setBack.computeIfAbsent(session.id(), _ -> new ArrayDeque<>());
            known.removeIf(at -> !now.isBefore(at.plus(POLL_WINDOW)));
            known.addLast(now);
            if (known.size() > POLLS_SET_BACK) {
                known.removeFirst();
            }
            return known.size() >= POLLS_SET_BACK;
        } finally {
            lock.unlock();
        }
    }

    private static boolean isRestart(AgentMessage message) {
        return Long.compareUnsigned(message.sequence(), FIRST_SEQUENCE) <= 0
                && message.report().description().isPresent();
    }

    private boolean count(AgentId id, Displacement latest) {
        lock.lock();
        try {
            Deque<Displacement> known = recent.computeIfAbsent(id, _ -> new ArrayDeque<>());
            known.removeIf(d -> !latest.at().isBefore(d.at().plus(WINDOW)));
            known.addLast(latest);
            if (known.size() > FLAP_THRESHOLD) {
                known.removeFirst();
            }
            // The machine that counts lower is the younger one; the other may connect again.
            return latest.backward()
                    && known.size() >= FLAP_THRESHOLD
                    && known.stream().filter(Displacement::backward).count() >= BACKWARD;
        } finally {
            lock.unlock();
        }
    }
}
