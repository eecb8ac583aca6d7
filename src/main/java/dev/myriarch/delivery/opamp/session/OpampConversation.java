package dev.myriarch.delivery.opamp.session;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.decision.HealthPhase;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.MessageMapper;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.lib.base.LogContext;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Dispatches the messages of one WebSocket, or of one poll, to their agents' sessions. A connection
 * represents one agent, plus the UIDs that the server issued on it; with a multiplexing token, many
 * agents. Confined to the reading thread.
 */
public final class OpampConversation {
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** A refused claim is looked at again after this time: an operator may have released it. */
    private static final Duration REFUSED_FOR = Duration.ofSeconds(60);

    /** Agents of one multiplexing connection; also a bound of what was issued and refused on it. */
    private static final int MAX_AGENTS = 1000;

    private final Peer peer;
    private final Optional<PushChannel> channel;
    private final SessionManager manager;
    private final MessageMapper mapper;
    private final InstantSource clock;
    private final Map<AgentId, AgentSession> sessions = new LinkedHashMap<>();
    private final Map<AgentId, AgentId> issued = new LinkedHashMap<>();
    private final Map<AgentId, Refusal> refused = new LinkedHashMap<>();
    private final Map<AgentId, Instant> clones = new LinkedHashMap<>();

    /** Agents that this connection takes over as soon as no other one holds them. */
    private final Map<AgentId, Instant> standby = new LinkedHashMap<>();

    /** Clones that get their new UID in the response to their next message. */
    private final Map<AgentId, Instant> startingClones = new LinkedHashMap<>();

    /** Whom the connection spoke for first, under the name that it goes by now. */
    private Optional<AgentId> speaker = Optional.empty();

    private volatile Optional<AgentSession> latest = Optional.empty();

    /**
     * The report fingerprint from before the first message. A secret that the server learns later
     * may be in the stored reports; the fingerprints then differ, and the agent cannot resume.
     */
    private volatile String fingerprint = "";

    private record Refusal(String reason, Instant until) {}

    public OpampConversation(
            Peer peer,
            Optional<PushChannel> channel,
            SessionManager manager,
            MessageMapper mapper,
            InstantSource clock) {
        this.peer = peer;
        this.channel = channel;
        this.manager = manager;
        this.mapper = mapper;
        this.clock = clock;
    }

    public MessageConcurrencyLimiter messageLimiter() {
        return manager.messageLimiter();
    }

    /** How a message is answered. */
    public sealed interface Reply {
        record Answer(ServerToAgent message) implements Reply {}

        /** The peer breaks the rules of a connection; it is closed. */
        record Close(ServerToAgent last, String reason) implements Reply {}
    }

    /**
     * Whether all of them only report how one agent is, whose identity is settled. They are stored
     * with one time, so no status follows a health report: a rollout counts health from the time of
     * the status on.
     */
    public boolean takesTogether(List<AgentToServer> earlier, AgentToServer next) {
        AgentToServer first = earlier.getFirst();
        boolean isStatus = next.hasRemoteConfigStatus() || next.hasPackageStatuses();
        return isReport(first)
                && isReport(next)
                && !(isStatus && earlier.stream().anyMatch(AgentToServer::hasHealth))
                && first.getInstanceUid().equals(next.getInstanceUid())
                && MessageMapper.id(first.getInstanceUid())
                        .filter(sessions::containsKey)
                        .isPresent();
    }

    private static boolean isReport(AgentToServer wire) {
        return !wire.hasAgentDescription() && !wire.hasAgentDisconnect() && wire.getFlags() == 0;
    }

    public Reply receive(AgentToServer wire) {
        return receive(List.of(wire));
    }

    /**
     * @param burst one message, or several that it {@link #takesTogether}
     * @return the reply to the last one
     */
    public Reply receive(List<AgentToServer> burst) {
        if (fingerprint.isEmpty()) {
            fingerprint = manager.fingerprint();
        }
        List<AgentMessage> messages;
        try {
            messages = burst.stream().flatMap(wire -> mapper.map(wire).stream()).toList();
        } catch (MyriarchException busy) {
            manager.failures()
                    .warn("large reports", "timed out waiting for a processing slot", busy);
            return new Reply.Answer(
                    ServerMessages.unavailable(burst.getFirst().getInstanceUid(), RETRY));
        }
        if (messages.isEmpty()) {
            return new Reply.Answer(
                    ServerMessages.badRequest(
                            burst.getFirst().getInstanceUid(),
                            "instance_uid must be 16 bytes, a UUID"));
        }
        AgentId id = messages.getFirst().id();
        return LogContext.call(LogContext.Field.AGENT, id, () -> replyOrAskAgain(id, messages));
    }

    /**
     * The framed answer to a heartbeat of an agent that the connection speaks for, when nothing has
     * to be waited for. Empty when nothing has happened, and {@link #receive} takes the message.
     */
    public Optional<byte[]> receiveNow(AgentMessage heartbeat) {
        AgentSession session = sessions.get(heartbeat.id());
        try {
            return session == null ? Optional.empty() : manager.processNow(session, heartbeat);
        } catch (RuntimeException _) {
            // Happens again, and is reported then.
            return Optional.empty();
        }
    }

    private Reply replyOrAskAgain(AgentId id, List<AgentMessage> messages) {
        try {
            return reply(id, messages);
        } catch (RuntimeException e) {
            manager.failures().warn("agent " + id, "a message failed", e);
            return new Reply.Answer(ServerMessages.unavailable(uid(id), RETRY));
        }
    }

    private Reply reply(AgentId id, List<AgentMessage> messages) {
        AgentMessage message = messages.getFirst();
        if (message.requestsUid()) {
            return newIdentity(id);
        }
        AgentSession session = sessions.get(id);
        if (session == null) {
            speaker = speaker.or(() -> Optional.of(id));
            if (isSwitch(id)) {
                return new Reply.Close(
                        ServerMessages.badRequest(
                                uid(id), "a connection speaks for one instance UID"),
                        "a second instance UID");
            }
            if (sessions.size() >= MAX_AGENTS) {
                return new Reply.Answer(ServerMessages.unavailable(uid(id), RETRY));
            }
            Refusal refusal = refused.get(id);
            if (refusal != null && clock.instant().isBefore(refusal.until())) {
                return refuse(id, refusal.reason());
            }
            return open(message);
        }
        return process(session, messages);
    }

    /** True when the connection spoke for another agent and nobody issued this UID. */
    private boolean isSwitch(AgentId id) {
        return peer.transport() == OpampTransport.WEBSOCKET
                && !peer.credential().multiplex()
                && speaker.filter(id::equals).isEmpty()
                && !issued.containsValue(id);
    }

    private Reply open(AgentMessage message) {
        if (startingClones.remove(message.id()) != null) {
            return newIdentity(message.id());
        }
        // Its place was given to the other machine for good, not only for this message.
        if (clones.containsKey(message.id()) && manager.isHeld(message.id())) {
            return newIdentity(message.id());
        }
        if (standby.containsKey(message.id()) && manager.isHeld(message.id())) {
            return new Reply.Answer(ServerMessages.unavailable(uid(message.id()), RETRY));
        }
        return switch (manager.open(peer, channel, message)) {
            case SessionManager.Opening.Opened(AgentSession session) -> {
                speaker = Optional.of(message.id());
                endRenamed(message.id());
                remember(sessions, message.id(), session);
                latest = Optional.of(session);
                yield process(session, List.of(message));
            }
            case SessionManager.Opening.Clone _ -> {
                remember(clones, message.id(), clock.instant());
                if (isStartingSupervisor(message)) {
                    remember(startingClones, message.id(), clock.instant());
                    yield new Reply.Answer(ServerMessages.to(message.id()).build());
                }
                yield newIdentity(message.id());
            }
            case SessionManager.Opening.Standby _ -> {
                remember(standby, message.id(), clock.instant());
                yield new Reply.Answer(ServerMessages.unavailable(uid(message.id()), RETRY));
            }
            case SessionManager.Opening.Refused(String reason) -> {
                remember(
                        refused,
                        message.id(),
                        new Refusal(reason, clock.instant().plus(REFUSED_FOR)));
                yield refuse(message.id(), reason);
            }
            case SessionManager.Opening.Undescribed _ ->
                    new Reply.Answer(
                            ServerMessages.to(message.id())
                                    .setFlags(ServerMessages.FULL_STATE)
                                    .build());
            case SessionManager.Opening.Full _ ->
                    new Reply.Answer(ServerMessages.unavailable(uid(message.id()), RETRY));
        };
    }

    private Reply process(AgentSession session, List<AgentMessage> messages) {
        AgentMessage message = messages.getLast();
        return switch (manager.process(session, peer, messages)) {
            case SessionManager.Processed.Answered(ServerToAgent answer) -> {
                if (message.disconnects()) {
                    sessions.remove(message.id());
                    manager.end(session, Presence.Ending.byAgent(isStop(message)));
                }
                yield new Reply.Answer(answer);
            }
            case SessionManager.Processed.Clone _ -> {
                if (sessions.remove(message.id()) != null
                        && peer.transport() == OpampTransport.WEBSOCKET) {
                    manager.giveUp(session);
                    remember(clones, message.id(), clock.instant());
                }
                yield newIdentity(message.id());
            }
            case SessionManager.Processed.Replaced _ -> {
                sessions.remove(message.id());
                // A gateway speaks for other agents as well; this one simply came back to it.
                yield peer.credential().multiplex()
                        ? new Reply.Answer(ServerMessages.unavailable(uid(message.id()), RETRY))
                        : new Reply.Close(
                                ServerMessages.to(message.id()).build(),
                                "a newer connection took over");
            }
        };
    }

    /**
     * A supervisor connects before it has merged its first collector configuration, with the same
     * bare health report as before a stop. A new UID that arrives then races with that merge, and
     * the collector can keep the old UID or lose its configuration. The supervisor's next message
     * follows the start of the collector. A poll is a conversation of its own, so it cannot wait.
     */
    private boolean isStartingSupervisor(AgentMessage message) {
        return peer.transport() == OpampTransport.WEBSOCKET
                && !issued.containsKey(message.id())
                && isStop(message);
    }

    private static boolean isStop(AgentMessage message) {
        return message.report()
                .health()
                .filter(health -> HealthPhase.of(health) == HealthPhase.STOPPING)
                .isPresent();
    }

    /** The agent goes by a UID that we issued, so the one it had before is over. */
    private void endRenamed(AgentId newId) {
        issued.entrySet()
                .removeIf(entry -> {
                    if (!entry.getValue().equals(newId)) {
                        return false;
                    }
                    AgentSession old = sessions.remove(entry.getKey());
                    if (old != null) {
                        manager.end(old, Presence.Ending.of(DisconnectCause.AGENT));
                    }
                    return true;
                });
    }

    /** The same new UID for the same old one, however often the agent asks. */
    private Reply newIdentity(AgentId id) {
        AgentId newId = issued.get(id);
        if (newId == null) {
            newId = new AgentId(UuidV7.create(clock.instant()));
            remember(issued, id, newId);
        }
        return new Reply.Answer(ServerMessages.newIdentity(id, newId));
    }

    /**
     * The connection stays open, because a client that is closed comes back at once and for ever;
     * its messages are answered without a look at the database.
     */
    private static Reply refuse(AgentId id, String reason) {
        return new Reply.Answer(ServerMessages.badRequest(uid(id), reason));
    }

    private static ByteString uid(AgentId id) {
        return ByteString.copyFrom(id.toBytes());
    }

    private static <V> void remember(Map<AgentId, V> map, AgentId id, V value) {
        map.put(id, value);
        if (map.size() > MAX_AGENTS + 1) {
            map.remove(map.keySet().iterator().next());
        }
    }

    /** Prepares an orderly close; see {@link SessionManager#handOver}. Any thread may call it. */
    public void handOver(Presence.Ending ending) throws InterruptedException {
        Optional<AgentSession> session = latest;
        if (session.isPresent()) {
            manager.handOver(session.get(), ending, fingerprint);
        }
    }

    /** The connection is over. */
    public void end(Presence.Ending ending) {
        sessions.values().forEach(session -> manager.end(session, ending));
        sessions.clear();
    }
}
