package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import java.util.concurrent.Semaphore;

/**
 * Limits how many pushes use the database at once. After an outage or with a new revision, a push
 * is pending for every agent of the replica, and agent messages, API requests and jobs need the
 * same database. Thread-safe and fair.
 */
final class PushQueue {
    private final Semaphore permits;
    private final MessageConcurrencyLimiter messageLimiter;

    /**
     * @param maxConcurrent pushes that may use the database at the same time
     */
    PushQueue(int maxConcurrent, MessageConcurrencyLimiter messageLimiter) {
        this.messageLimiter = messageLimiter;
        permits = new Semaphore(maxConcurrent, true);
    }

    /**
     * Acquires a permit and the session's lock. A push holds no permit while it waits for the lock:
     * a peer that does not read would block all other pushes.
     */
    void enter(AgentSession session) {
        while (true) {
            permits.acquireUninterruptibly();
            // What is pushed is answered with several reports.
            messageLimiter.yieldToReports();
            if (session.turn.tryLock()) {
                return;
            }
            permits.release();
            session.awaitTurn();
        }
    }

    /** Releases the permit; the session's lock stays held. */
    void leave() {
        permits.release();
    }

    /** Pushes that wait for a permit. */
    int waiting() {
        return permits.getQueueLength();
    }
}
