package dev.myriarch.delivery.opamp;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.delivery.opamp.session.AgentSession;
import dev.myriarch.delivery.opamp.session.AgentSessions;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.session.Presence;
import dev.myriarch.delivery.opamp.session.PushChannel;
import dev.myriarch.delivery.opamp.session.SessionManager;
import dev.myriarch.delivery.opamp.session.SessionRefresh;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.MessageMapper;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.refusal.RefusalRecorder;
import dev.myriarch.lib.http.net.AdmissionCapacity;
import dev.myriarch.lib.http.server.ExchangeMemory;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.websocket.WebSocketOptions;
import dev.myriarch.platform.auth.token.AgentCredentials;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.Severity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * The OpAMP server of one replica. {@link #handler} goes on the OpAMP path of the listener. The
 * caller runs {@link #flushLastSeen} (15 s) and {@link #checkCredentials} and {@link #retryPushes}
 * (3 s) on every replica and {@link #sweep} on the leader (15 s), and calls {@link #drain} before
 * it stops the listener. Thread-safe.
 */
public final class OpampServer implements AutoCloseable {
    /** Agents that one bus event names. */
    private static final int CHUNK = 100;

    /** While replicas delay agents, a silent one is offline after this many times the usual. */
    private static final int OVERLOAD_GRACE = 3;

    private final OpampPorts ports;
    private final OpampSettings settings;
    private final AgentStore store;
    private final Admission admission;
    private final AgentSessions sessions;
    private final SessionManager manager;
    private final OpampMetrics metrics;
    private final MessageMapper mapper;
    private final OpampEndpoint endpoint;
    private final OpenConnections connections = new OpenConnections();
    private final CredentialWatch credentials;
    private final EventBus.Subscription subscription;
    private volatile int connectionsBeforeDrain;

    public OpampServer(OpampPorts ports, OpampSettings settings, RefusalRecorder refusals) {
        this.ports = ports;
        this.settings = settings;
        this.store = ports.inventory().store();
        OpampSettings.Limits limits = settings.limits();
        // Connections, and as many agents that poll.
        this.sessions = new AgentSessions(2 * limits.maxConnections(), limits.maxConnections());
        this.metrics = new OpampMetrics(ports.metrics());
        this.manager = new SessionManager(ports, settings, sessions, metrics);
        this.admission =
                new Admission(
                        limits,
                        new AgentCredentials(ports.authenticator(), settings.certificateRequired()),
                        manager.messageLimiter(),
                        ports.clock());
        metrics.gauges(
                admission::connections,
                () -> sessions.polling().size(),
                sessions::size,
                manager.pushes()::waiting,
                manager.messageLimiter()::waiting);
        this.mapper = new MessageMapper(ports.redactor(), limits.maxEffectiveConfigBytes());
        this.endpoint =
                new OpampEndpoint(
                        admission,
                        new PollAdmission(admission, sessions, store, limits, ports.clock()),
                        ports.web(),
                        limits.maxMessageBytes(),
                        new Started(),
                        metrics,
                        new ClaimReader(refusals, ports.web().acceptor()));
        this.credentials =
                new CredentialWatch(
                        ports.authenticator(), sessions, connections, manager, ports.clock());
        this.subscription = ports.bus().subscribe("opamp-push", this::mayConcern, this::onEvent);
    }

    /** Handles the OpAMP path: polls and WebSocket handshakes. */
    public HttpHandler handler() {
        return endpoint;
    }

    /** WebSocket connections that are open. */
    public int connections() {
        return admission.connections();
    }

    /** When this replica last delayed a connection or a report, because of its rate or its load. */
    public Instant lastAdmissionDelay() {
        return admission.lastDelay();
    }

    /** Whether {@link #drain} has begun. */
    public boolean isDraining() {
        return admission.isStopping();
    }

    /** The percentage of connections that {@link #drain} has closed; 0 before it. */
    public int drainedPercent() {
        int before = connectionsBeforeDrain;
        return before == 0 ? 0 : 100 * (before - connections()) / before;
    }

    /** How many new agents would be admitted now. */
    public AdmissionCapacity capacity() {
        return admission;
    }

    /** Writes when agents were heard last, and forgets agents that stopped polling. */
    public void flushLastSeen() {
        Instant silent = ports.clock().instant().minus(settings.offlineAfter());
        for (AgentSession session : sessions.polling()) {
            // The sweeper takes it offline; its next poll opens a new session.
            if (session.isSilentSince(silent)) {
                sessions.remove(session);
            }
        }
        manager.flushLastSeen();
    }

    /**
     * Every replica: writes when restless agents came and went. After an outage that takes long, so
     * it is apart from {@link #flushLastSeen}, without which all the others would count as offline.
     */
    public void flushEvents() {
        manager.flushEvents();
    }

    /** Whether no other replica runs. Until the first call, the server assumes that others do. */
    public void onlyReplica(boolean isOnly) {
        manager.onlyReplica(isOnly);
    }

    /** Closes all WebSocket connections; their agents cannot resume. */
    public void disconnectAll() {
        connections.all().forEach(connection -> manager.pushes().later(connection::disconnect));
    }

    /**
     * Closes the connections of the first {@code limit} candidates that have a WebSocket of their
     * own here, and returns these agents.
     */
    public List<AgentId> disconnect(List<AgentId> candidates, int limit) {
        Function<Peer, Optional<OpampConnection>> byPeer = connections.byPeer();
        List<AgentId> closed = new ArrayList<>();
        for (AgentId id : candidates) {
            if (closed.size() == limit) {
                break;
            }
            sessions.find(id)
                    .map(AgentSession::peer)
                    .filter(peer -> !peer.credential().multiplex())
                    .flatMap(byPeer)
                    .ifPresent(connection -> {
                        manager.pushes()
                                .later(() -> connection.goAway(Presence.Ending.ofRebalancing()));
                        closed.add(id);
                    });
        }
        return closed;
    }

    /** Sends every agent what was held back while changes were stopped. */
    public void resume() {
        sessions.countChangeOfAll();
        // Pushes queue up, and a heartbeat that comes first must not be answered with a dropped
        // offer.
        sessions.all().forEach(AgentSession::wantRefresh);
        sessions.all().forEach(this::push);
    }

    /**
     * Every replica, every few seconds: ends connections whose token was revoked or has expired, or
     * whose certificate has.
     */
    public void checkCredentials() {
        credentials.check();
    }

    /**
     * Every replica, every few seconds: repeats what failed for agents that may be silent for long.
     * Also reads agents again in groups, before a heartbeat would read each alone. Fails while the
     * database does not answer.
     */
    public void retryPushes() {
        manager.pushes().takeOwed().forEach(this::push);
        Instant now = ports.clock().instant();
        Instant silent = now.minus(settings.offlineAfter());
        List<AgentSession> due =
                sessions.longestUnread(session -> SessionRefresh.isDueSoon(session, now)).stream()
                        .filter(session -> !session.isSilentSince(silent))
                        .toList();
        manager.toReadAgain(due).forEach(this::push);
    }

    /**
     * Leader: agents that were not heard for too long are offline.
     *
     * @param lastDelay when any replica last delayed an agent, whose silence may then be our fault
     */
    public void sweep(Instant lastDelay) {
        Instant now = ports.clock().instant();
        boolean delayed = lastDelay.isAfter(now.minus(settings.offlineAfter()));
        Duration silence = settings.offlineAfter().multipliedBy(delayed ? OVERLOAD_GRACE : 1);
        String text = "nothing was heard for " + silence.toSeconds() + " s";
        Map<String, String> details = Map.of("cause", DisconnectCause.NETWORK.text());
        publish(
                store.markStaleOffline(
                        now.minus(silence),
                        now,
                        id ->
                                AgentEventType.DISCONNECTED.event(
                                        id, now, Severity.WARNING, text, details)));
        publish(manager.expire());
    }

    /**
     * Planned stop: refuses new agents, closes the connections within {@code limit}, writes what is
     * in memory and takes the agents of this replica offline. An agent gets responses and pushes
     * until its connection is closed.
     *
     * @param hasPeer whether another replica accepts agents at the moment; must not block
     */
    public void drain(Duration limit, BooleanSupplier hasPeer) throws InterruptedException {
        admission.stop();
        connectionsBeforeDrain = connections();
        ConnectionDrain.run(
                connections,
                new DrainSchedule(limit, settings.drainRate()),
                hasPeer,
                manager.pushes()::later);
        manager.stop();
        manager.flushAll();
        publish(
                store.markReplicaOffline(
                        settings.replica(),
                        DisconnectCause.REPLICA_STOPPED,
                        ports.clock().instant()));
    }

    /** Ends the subscription; connections end with the listener. */
    @Override
    public void close() {
        subscription.close();
    }

    /**
     * Each agent of a crowd publishes these two. They would overflow the subscription, and then
     * every agent of the replica would have to be read again.
     */
    private boolean mayConcern(BusEvent event) {
        return switch (event) {
            case BusEvent.AssignmentChanged _, BusEvent.AgentStateChanged _ ->
                    !toPushTo(event).isEmpty();
            default -> true;
        };
    }

    /** The agents that may be owed something after an event. */
    private List<AgentId> toPushTo(BusEvent event) {
        return switch (event) {
            case BusEvent.DesiredStateChanged(List<AgentId> agents) -> agents;
            case BusEvent.AgentCommanded(List<AgentId> agents) -> agents;
            // Its fleet decides whether a Bridge is locked. Other agents only get what is desired.
            case BusEvent.AssignmentChanged(List<AgentId> agents) ->
                    agents.stream().filter(this::isBridge).toList();
            case BusEvent.AgentStateChanged(List<AgentId> agents) ->
                    agents.stream().filter(manager::isContested).toList();
            default -> List.of();
        };
    }

    private boolean isBridge(AgentId id) {
        return sessions.find(id).filter(AgentSession::isBridge).isPresent();
    }

    private void onEvent(BusEvent event) {
        switch (event) {
            case BusEvent.DesiredStateChanged _,
                    BusEvent.AgentCommanded _,
                    BusEvent.AssignmentChanged _,
                    BusEvent.AgentStateChanged _ ->
                    toPushTo(event).forEach(this::push);
            case BusEvent.AgentMoved(AgentId agent, String replica) ->
                    manager.moved(agent, replica);
            // The row is gone; the next message registers the agent again.
            case BusEvent.AgentRemoved(List<AgentId> agents) ->
                    agents.forEach(
                            agent -> sessions.find(agent).ifPresent(AgentSession::wantRefresh));
            case BusEvent.EnrollmentTokensChanged _ -> credentials.check();
            case BusEvent.BusReconnected _ -> {
                sessions.all().forEach(AgentSession::suspectStore);
                resume();
                credentials.check();
            }
            case BusEvent.GitopsSynced _,
                    BusEvent.RolloutChanged _,
                    BusEvent.FleetVersionChanged _,
                    BusEvent.FleetHistoryChanged _,
                    BusEvent.ReleaseChanged _,
                    BusEvent.ReleasesRequested _,
                    BusEvent.GitopsSyncRequested _,
                    BusEvent.GitopsPushed _,
                    BusEvent.AuditLogGrew _,
                    BusEvent.ReadOnlyChanged _,
                    BusEvent.CredentialsChanged _ -> {}
        }
    }

    private void push(AgentId id) {
        sessions.countChange(id);
        sessions.find(id).ifPresent(this::push);
    }

    private void push(AgentSession session) {
        manager.pushes().queue(session);
    }

    private void publish(List<AgentId> ids) {
        ids.stream().gather(Gatherers.windowFixed(CHUNK)).forEach(manager::publish);
    }

    /** Serves the peers that were admitted. */
    private final class Started implements OpampEndpoint.Conversations {
        @Override
        public void upgrade(HttpExchange exchange, Peer peer, Admission.Ticket ticket)
                throws IOException {
            OpampConnection connection =
                    new OpampConnection(
                            peer,
                            channel -> conversation(peer, Optional.of(channel)),
                            connections::add,
                            closed -> {
                                connections.remove(closed);
                                ticket.release();
                            },
                            metrics,
                            ExchangeMemory.of(exchange).shared());
            boolean accepted = false;
            try {
                accepted = ports.web().acceptor().accept(exchange, options(), connection);
            } finally {
                if (!accepted) {
                    ticket.release();
                }
            }
        }

        @Override
        public CredentialWatch.Poll watch(Peer peer) {
            return credentials.watch(peer);
        }

        @Override
        public MessageConcurrencyLimiter messageLimiter() {
            return manager.messageLimiter();
        }

        @Override
        public ServerToAgent dryRun(Peer peer, AgentToServer message) {
            return new DryRun(mapper, ports.inventory().fleets()).answer(peer, message);
        }

        @Override
        public ServerToAgent poll(CredentialWatch.Poll poll, AgentToServer wire) {
            if (poll.hasEnded()) {
                return ServerMessages.badRequest(wire.getInstanceUid(), CredentialWatch.ENDED);
            }
            return switch (conversation(poll.peer(), Optional.empty()).receive(wire)) {
                case OpampConversation.Reply.Answer(ServerToAgent answer) -> answer;
                case OpampConversation.Reply.Close(ServerToAgent last, _) -> last;
            };
        }

        private OpampConversation conversation(Peer peer, Optional<PushChannel> channel) {
            return new OpampConversation(peer, channel, manager, mapper, ports.clock());
        }

        private WebSocketOptions options() {
            return WebSocketOptions.defaults()
                    .withMaxMessageBytes(settings.limits().maxMessageBytes())
                    .withSendTimeout(settings.sendTimeout())
                    .withCompression(settings.compression());
        }
    }
}
