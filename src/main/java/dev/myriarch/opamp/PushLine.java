package dev.myriarch.opamp;

import java.util.concurrent.Semaphore;

/**
 * Where pushes wait for the database: after an outage, or with a new revision, every agent of the
 * replica is owed one at the same moment. Messages of agents, people and jobs share the database
 * with them, so only a few pushes ask it at a time. Thread-safe and fair.
 */
final class PushLine {
    private final Semaphore places;
    private final Backlog backlog;

    /**
     * @param atOnce pushes that may use the database at the same time
     */
    PushLine(int atOnce, Backlog backlog) {
        this.backlog = backlog;
        places = new Semaphore(atOnce, true);
    }

    /**
     * Waits for a place and for the turn of a session; returns with both. Nobody keeps a place
     * while he waits for a turn: a session whose peer takes nothing would hold up all the others.
     */
    void enter(AgentSession session) {
        while (true) {
            places.acquireUninterruptibly();
            // What is pushed is answered with several reports.
            backlog.giveWay();
            if (session.turn.tryLock()) {
                return;
            }
            places.release();
            session.awaitTurn();
        }
    }

    /** Gives the place back; the turn stays. */
    void leave() {
        places.release();
    }

    /** Pushes that wait for a place. */
    int waiting() {
        return places.getQueueLength();
    }
}
