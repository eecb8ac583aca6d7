package dev.myriarch.delivery.opamp.session;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the stored agents of sessions again. The callers have the turn. Thread-safe. */
public final class SessionRefresh {
    /** The stored agent is read again after this time, even when no event said that it changed. */
    static final Duration EVERY = Duration.ofMinutes(5);

    private static final Duration AHEAD = Duration.ofSeconds(10);

    private final AgentSessions sessions;
    private final AgentStore store;
    private final ChangeWriter writer;
    private final EventBus bus;
    private final CrossReplicaCloneDetector cloneDetector;
    private final PackageOffering packages;
    private final Duration offlineAfter;

    SessionRefresh(
            AgentSessions sessions,
            AgentStore store,
            ChangeWriter writer,
            EventBus bus,
            CrossReplicaCloneDetector cloneDetector,
            PackageOffering packages,
            Duration offlineAfter) {
        this.offlineAfter = offlineAfter;
        this.sessions = sessions;
        this.store = store;
        this.writer = writer;
        this.bus = bus;
        this.cloneDetector = cloneDetector;
        this.packages = packages;
    }

    static boolean isDue(AgentSession session, Instant now) {
        return session.isRefreshWanted() || !now.isBefore(session.refreshedAt().plus(EVERY));
    }

    /** Whether it is due within the next seconds, and better read together with others now. */
    public static boolean isDueSoon(AgentSession session, Instant now) {
        return !now.isBefore(session.refreshedAt().plus(EVERY).minus(AHEAD));
    }

    /** True when it was due, and is done. */
    boolean readWhenDue(AgentSession session, Instant now) {
        if (!isDue(session, now)) {
            return false;
        }
        Optional<Agent> _ = read(session, now);
        return true;
    }

    /** Answers every wish for it so far; when it fails they stay. Empty when the row is gone. */
    Optional<Agent> read(AgentSession session, Instant now) {
        session.refreshBegins();
        boolean done = false;
        try {
            Optional<Agent> agent = readStored(session, now);
            done = true;
            return agent;
        } finally {
            if (!done) {
                session.wantRefresh();
            }
        }
    }

    /** An agent that was taken for lost is marked as online again, unless only its socket lives. */
    private Optional<Agent> readStored(AgentSession session, Instant now) {
        Optional<Agent> agent = store.find(session.id());
        boolean back =
                agent.isPresent()
                        && !agent.get().connection().online()
                        && !session.ended()
                        && !session.isSilentSince(now.minus(offlineAfter))
                        && writer.markOnline(session, now);
        if (back) {
            bus.publish(new BusEvent.AgentStateChanged(List.of(session.id())));
        }
        agent.ifPresent(stored -> cloneDetector.look(session, stored, now));
        session.state(packages.read(session.state().refreshed(agent, now)));
        sessions.wasRead(session);
        if (back && session.missesReports()) {
            session.missesReports(false);
            session.state(session.state().withFullStateWanted(true));
        }
        return agent;
    }
}
