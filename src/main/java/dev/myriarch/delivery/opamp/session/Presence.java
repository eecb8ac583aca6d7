package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.ResumePoint;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.Severity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores and tells which agents are connected to this replica, and when they spoke. Thread-safe.
 */
public final class Presence {
    private final OpampPorts ports;
    private final AgentSessions sessions;
    private final ChangeWriter writer;
    private final AgentStore store;
    private final InstantSource clock;
    private final LastSeen lastSeen = new LastSeen();
    private final ConnectionEvents events;

    Presence(OpampPorts ports, AgentSessions sessions, ChangeWriter writer) {
        this.ports = ports;
        this.sessions = sessions;
        this.writer = writer;
        this.store = ports.inventory().store();
        this.clock = ports.clock();
        this.events = new ConnectionEvents(store::addEvent);
    }

    /**
     * Why a connection is over.
     *
     * @param text for people
     * @param details besides the cause
     */
    public record Ending(DisconnectCause cause, String text, Map<String, String> details) {
        public static Ending of(DisconnectCause cause) {
            return new Ending(
                    cause,
                    cause == DisconnectCause.AGENT ? "disconnected" : "the connection was lost",
                    Map.of());
        }

        /**
         * @param planned the agent said that it stops
         */
        static Ending byAgent(boolean planned) {
            return planned
                    ? new Ending(
                            DisconnectCause.AGENT,
                            "planned stop of the agent",
                            Map.of("planned", "true"))
                    : of(DisconnectCause.AGENT);
        }

        /** Uses the cause of a drain, so that rollouts and cleanup wait for the agent to return. */
        public static Ending ofRebalancing() {
            return new Ending(
                    DisconnectCause.REPLICA_STOPPED,
                    "the server closed the connection to rebalance its replicas",
                    Map.of("rebalancing", "true"));
        }

        /** We closed it, but no replica stopped: the agent will not come back by itself. */
        public static Ending ofToken() {
            return ofCredential("its enrollment token was revoked or has expired");
        }

        /** See {@link #ofToken}. */
        static Ending ofRevocation() {
            return ofCredential("an administrator revoked its access");
        }

        /** See {@link #ofToken}. */
        public static Ending ofCertificate() {
            return ofCredential("its certificate has expired");
        }

        private static Ending ofCredential(String text) {
            return new Ending(DisconnectCause.NETWORK, text, Map.of("reason", "credential_ended"));
        }

        /** What the page of the agent says besides the cause. */
        private String reason() {
            return details.containsKey("reason") ? text : "";
        }

        private AgentEvent event(AgentId id, Instant now) {
            Map<String, String> all = new TreeMap<>(details);
            all.put("cause", cause.text());
            return AgentEventType.DISCONNECTED.event(
                    id,
                    now,
                    cause == DisconnectCause.NETWORK ? Severity.WARNING : Severity.INFO,
                    text,
                    all);
        }
    }

    LastSeen lastSeen() {
        return lastSeen;
    }

    /** A session of a stored agent began. */
    void connected(AgentSession session, Agent agent) {
        Instant now = clock.instant();
        if (session.peer().transport() == OpampTransport.HTTP && agent.connection().online()) {
            events.inOrder(session.id(), () -> writer.markOnline(session, now));
            return;
        }
        AgentEvent event =
                AgentEventType.CONNECTED.event(
                        session.id(),
                        now,
                        "connected over " + session.peer().transport().text(),
                        Map.of("remoteAddress", session.peer().remoteAddress()));
        events.add(
                event,
                written -> {
                    // A third connection can overtake one that waits for the first. If the
                    // overtaken one took the row after it, nothing that the agent reports would be
                    // stored.
                    boolean isCurrent = sessions.isCurrent(session);
                    if (isCurrent) {
                        writer.connected(session, written, now);
                    }
                    return isCurrent;
                });
        publish(List.of(session.id()));
    }

    /** The current session of an agent is over, and is none of the sessions any more. */
    void disconnected(AgentSession session, Ending ending, Optional<ResumePoint> point) {
        events.inOrder(session.id(), () -> disconnectedInOrder(session, ending, point));
    }

    private void disconnectedInOrder(
            AgentSession session, Ending ending, Optional<ResumePoint> point) {
        AgentId id = session.id();
        Instant now = clock.instant();
        Optional<AgentSession> newer = sessions.find(id);
        if (newer.isPresent()) {
            // It took the place between the removal and here, so the agent never was away.
            writer.markOnline(newer.get(), now);
            return;
        }
        if (ending.equals(Ending.of(DisconnectCause.REPLICA_STOPPED))) {
            // A drain disconnects all agents of the replica, so it records no event for each.
            boolean _ = wentOffline(session, ending, List.of(), point, now);
            return;
        }
        // A new connection of the agent waits for this one to end before it reports itself.
        events.add(
                ending.event(id, now),
                written -> wentOffline(session, ending, written, point, now));
    }

    /** False when the agent belongs to another connection. */
    private boolean wentOffline(
            AgentSession session,
            Ending ending,
            List<AgentEvent> written,
            Optional<ResumePoint> point,
            Instant now) {
        AgentId id = session.id();
        boolean offline =
                lastSeen.write(
                        id,
                        seen ->
                                writer.disconnected(
                                        session,
                                        new AgentStore.Disconnection(
                                                ending.cause(),
                                                ending.reason(),
                                                seen,
                                                written,
                                                point),
                                        now));
        if (offline) {
            // A connection that began meanwhile did not write its row, so that is done here.
            sessions.find(id).ifPresent(meanwhile -> writer.markOnline(meanwhile, now));
            publish(List.of(id));
        }
        return offline;
    }

    void publish(List<AgentId> ids) {
        ports.bus().publish(new BusEvent.AgentStateChanged(ids));
    }

    /** Writes the events that were held back and are due. */
    void flushEvents() {
        events.flush(clock.instant());
    }

    /** Writes everything that is collected in memory. */
    void flushAll() {
        lastSeen.flush(store);
        events.flushAll(clock.instant());
    }
}
