package dev.myriarch.delivery.opamp.session;

import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits how often an agent's UID conflicts are stored and become events, so that a retrying client
 * cannot flood its history. Thread-safe and bounded; an evicted conflict is reported again.
 */
final class UidConflictThrottle {
    private static final Duration QUIET = Duration.ofMinutes(10);
    private static final Duration UNSTORED = Duration.ofMinutes(1);
    private static final int MAX_AGENTS = 1000;

    private final ReentrantLock lock = new ReentrantLock();
    private final BoundedCache<AgentId, Recent> recent = BoundedCache.lru(MAX_AGENTS);

    /**
     * @param told when it was an event last
     * @param stored when the count was stored last
     * @param claims that are not stored yet
     */
    private record Recent(Instant told, Instant stored, int claims) {}

    /**
     * How loudly a claim is reported.
     *
     * @param claims to store, with those that were held back before; 0: nothing
     * @param event whether it is told as well
     */
    record Outcome(int claims, boolean event) {}

    /** The conflict could not be recorded, so it is reported the next time. */
    void forget(AgentId id) {
        lock.lock();
        try {
            recent.remove(id);
        } finally {
            lock.unlock();
        }
    }

    Outcome add(AgentId id, Instant now) {
        lock.lock();
        try {
            Recent last = recent.computeIfAbsent(id, _ -> new Recent(Instant.MIN, Instant.MIN, 0));
            boolean event = isOver(last.told(), QUIET, now);
            int claims = last.claims() + 1;
            boolean store = event || isOver(last.stored(), UNSTORED, now);
            recent.put(
                    id,
                    new Recent(
                            event ? now : last.told(),
                            store ? now : last.stored(),
                            store ? 0 : claims));
            return new Outcome(store ? claims : 0, event);
        } finally {
            lock.unlock();
        }
    }

    private static boolean isOver(Instant since, Duration pause, Instant now) {
        return since.equals(Instant.MIN) || !now.isBefore(since.plus(pause));
    }
}
