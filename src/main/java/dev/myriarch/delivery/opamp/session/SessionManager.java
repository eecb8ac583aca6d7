package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.IdentityRules;
import dev.myriarch.delivery.opamp.decision.ResumeRules;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.delivery.opamp.spi.OpampMetrics;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.spi.OpampSettings;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.opamp.wire.ReportFingerprint;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.ConflictCause;
import dev.myriarch.fleet.agent.ResumePoint;
import dev.myriarch.lib.base.FailureLog;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.auth.token.EnrolledHost;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Opens, uses and ends sessions. Thread-safe. */
public final class SessionManager {
    private static final Logger LOG = System.getLogger("dev.myriarch.opamp");

    /** Policy violation (RFC 6455 section 7.4.1). */
    public static final int CLOSE_POLICY = 1008;

    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(1);

    private static final String FLAPPING =
            "two machines under one host name use this instance UID at the same time; the newer"
                    + " one gets its own";

    private static final String POLLING =
            "two machines under one host name poll with this instance UID; the one that counts"
                    + " lower gets its own";

    private static final String COPY = "two machines use this host's credential at the same time";
    private static final String FOREIGN =
            "this instance UID is bound to another credential;"
                    + " an administrator has to re-enroll the agent";

    private static final String REVOKED =
            "an administrator revoked this agent, and has to re-enroll it before it can connect";

    private static final String DECOMMISSIONED =
            "this agent was revoked and deleted; to use the machine again, uninstall with --purge and install it with an enrollment token";
    private static final String OCCUPIED =
            "another agent is using this host credential; if this machine is a copy, uninstall with"
                    + " --purge and install it again with an enrollment token; if it was renamed or reinstalled,"
                    + " an administrator has to delete its old agents";

    private final OpampPorts ports;
    private final AgentStore store;
    private final AgentSessions sessions;
    private final ChangeWriter writer;
    private final MessageProcessor processor;
    private final PushSender pushes;
    private final CredentialBinding binding;
    private final OperatorRequests requests;
    private final Presence presence;
    private final SessionRefresh refresh;
    private final PackageOffering packages;
    private final SessionFlapDetector flapDetector = new SessionFlapDetector();
    private final MessageConcurrencyLimiter messageLimiter = new MessageConcurrencyLimiter();
    private final UidConflictRecorder conflicts;
    private final CrossReplicaCloneDetector cloneDetector;
    private final Duration mostForOlder;
    private final ReportFingerprint fingerprint;
    private final FailureLog failures;
    private final OpampMetrics metrics;
    private volatile boolean stopping;

    public SessionManager(
            OpampPorts ports,
            OpampSettings settings,
            AgentSessions sessions,
            OpampMetrics metrics) {
        this.ports = ports;
        this.store = ports.inventory().store();
        this.sessions = sessions;
        this.metrics = metrics;
        this.writer = new ChangeWriter(store, ports.inventory().audited(), settings.replica());
        this.failures = new FailureLog(LOG, ports.clock());
        this.mostForOlder = settings.sendTimeout();
        this.fingerprint =
                ReportFingerprint.of(ports.redactor(), settings.limits().maxEffectiveConfigBytes());
        this.presence = new Presence(ports, sessions, writer);
        this.conflicts = new UidConflictRecorder(store, writer);
        this.cloneDetector =
                new CrossReplicaCloneDetector(
                        store, ports.bus(), conflicts, writer, settings.replica());
        this.binding =
                new CredentialBinding(
                        ports.authenticator(),
                        store,
                        ports.inventory().audited(),
                        settings.rebind());
        this.requests =
                new OperatorRequests(
                        store,
                        writer,
                        id -> presence.publish(List.of(id)),
                        metrics,
                        ports.inventory().readOnly());
        this.packages = new PackageOffering(ports.inventory().packages(), store, writer, metrics);
        OpampPorts.Inventory inventory =
                ports.inventory().with(new RenderedBodies(ports.inventory().rendered()));
        this.refresh =
                new SessionRefresh(
                        sessions,
                        store,
                        writer,
                        ports.bus(),
                        cloneDetector,
                        packages,
                        settings.offlineAfter(),
                        this::cutOff);
        EffectiveConfigVerifier verifier =
                new EffectiveConfigVerifier(inventory, ports.redactor(), writer, metrics);
        this.processor =
                new MessageProcessor(
                        ports,
                        writer,
                        presence.lastSeen(),
                        refresh,
                        new MessageProcessor.Steps(
                                new FleetEvaluation(inventory.assigner(), refresh, failures),
                                new UpdaterLinking(
                                        store,
                                        inventory.links(),
                                        binding,
                                        writer,
                                        ports.bus(),
                                        failures),
                                new ResponseBuilder(
                                        inventory,
                                        writer,
                                        packages,
                                        verifier,
                                        settings.staleApplyingAfter(),
                                        metrics),
                                verifier,
                                requests));
        this.pushes = new PushSender(ports, sessions, processor, messageLimiter, metrics, failures);
    }

    String fingerprint() {
        return fingerprint.current();
    }

    FailureLog failures() {
        return failures;
    }

    public MessageConcurrencyLimiter messageLimiter() {
        return messageLimiter;
    }

    public PushSender pushes() {
        return pushes;
    }

    /** The outcome of the first message of an agent on a connection. */
    sealed interface Opening {
        record Opened(AgentSession session) implements Opening {}

        record Clone() implements Opening {}

        /** Another pod of the same Bridge holds the agent, as during the Bridge's own update. */
        record Standby() implements Opening {}

        /**
         * @param reason what the agent is told
         */
        record Refused(String reason) implements Opening {}

        /** A host credential's new agent has to describe itself first. */
        record Undescribed() implements Opening {}

        record Full() implements Opening {}
    }

    /** The outcome of a message. */
    sealed interface Processed {
        record Answered(ServerToAgent answer) implements Processed {}

        record Clone() implements Processed {}

        /** A newer connection speaks for the agent now. */
        record Replaced() implements Processed {}
    }

    Opening open(Peer peer, Optional<PushChannel> channel, AgentMessage message) {
        Optional<AgentSession> pooled = pooled(peer, message.id());
        if (pooled.isPresent()) {
            return new Opening.Opened(pooled.get());
        }
        int changesBefore = sessions.changeCount(message.id());
        Opening opening = openNew(peer, channel, message);
        if (opening instanceof Opening.Opened(AgentSession session)
                && sessions.changeCount(message.id()) != changesBefore) {
            session.wantRefresh();
        }
        return opening;
    }

    private Opening openNew(Peer peer, Optional<PushChannel> channel, AgentMessage message) {
        Instant now = ports.clock().instant();
        Optional<Agent> stored = store.find(message.id());
        if (stored.filter(Agent::isRevoked).isPresent()) {
            return new Opening.Refused(REVOKED);
        }
        if (stored.isEmpty() && store.revocation(message.id()).isPresent()) {
            return new Opening.Refused(DECOMMISSIONED);
        }
        Optional<Boolean> isUpdater = IdentityRules.isUpdater(stored.map(Agent::kind), message);
        if (isUpdater.isEmpty() && peer.credential().host().isPresent()) {
            return new Opening.Undescribed();
        }
        CredentialBinding.Claim claim =
                new CredentialBinding.Claim(
                        message.id(),
                        stored,
                        isUpdater.orElse(false)
                                ? EnrolledHost.Slot.UPDATER
                                : EnrolledHost.Slot.COLLECTOR,
                        IdentityRules.hostName(message)
                                .or(() -> stored.map(agent -> agent.description().hostName()))
                                .orElse(""),
                        peer,
                        now);
        if (binding.refuses(claim)) {
            return foreign(claim);
        }
        Optional<String> rival =
                stored.filter(agent -> agent.connection().online())
                        .map(agent -> agent.description().hostName());
        if (IdentityRules.ofHost(rival, message) instanceof IdentityRules.Claim.Clone clone) {
            conflicts.add(message.id(), peer, new ConflictCause.Copy(cloneText(clone)), now);
            return new Opening.Clone();
        }
        if (isFlapping(peer, channel, message, now)) {
            Optional<AgentSession> holder = sessions.find(message.id());
            holder.ifPresent(this::askForEverything);
            if (holder.filter(AgentSession::isWorkload).isPresent()) {
                return new Opening.Standby();
            }
            conflicts.add(message.id(), peer, new ConflictCause.Copy(FLAPPING), now);
            return new Opening.Clone();
        }
        return switch (binding.bind(claim)) {
            case CredentialBinding.Outcome.Foreign _ -> foreign(claim);
            case CredentialBinding.Outcome.Occupied(Optional<AgentId> holder, boolean hasCopy) -> {
                // The reason keeps that finding while the original is offline.
                ConflictCause cause =
                        hasCopy ? new ConflictCause.Copy(COPY) : new ConflictCause.SecondAgent();
                holder.ifPresent(id -> conflicts.add(id, peer, cause, now));
                yield new Opening.Refused(OCCUPIED);
            }
            case CredentialBinding.Outcome.Granted(boolean hasMoved) -> {
                if (hasMoved) {
                    // Other replicas end their sessions of the old credential.
                    ports.bus().publish(new BusEvent.AgentCommanded(List.of(message.id())));
                }
                yield start(claim, channel, message, rival, hasMoved);
            }
        };
    }

    private Opening foreign(CredentialBinding.Claim claim) {
        conflicts.add(claim.id(), claim.peer(), new ConflictCause.AnotherCredential(), claim.now());
        return new Opening.Refused(FOREIGN);
    }

    private Opening start(
            CredentialBinding.Claim claim,
            Optional<PushChannel> channel,
            AgentMessage message,
            Optional<String> rival,
            boolean hasMoved) {
        Peer peer = claim.peer();
        Optional<Agent> stored = claim.stored();
        Instant now = claim.now();
        boolean resumes =
                stored.isPresent()
                        && sessions.find(message.id()).isEmpty()
                        && ResumeRules.resumes(stored.get(), peer, message, fingerprint(), now);
        SessionState state =
                packages.read(SessionState.start(message.id(), peer.transport(), stored, now));
        AgentSession session =
                new AgentSession(
                        peer,
                        channel,
                        rival,
                        resumes
                                ? ResumeRules.resumed(state, message)
                                : ResumeRules.notResumed(state, message));
        session.opensWith(message);
        if (hasMoved) {
            session.beginsWithAssignment();
        }
        session.owesLink(stored.filter(agent -> UpdaterLinking.isOwed(agent, peer)).isPresent());
        return switch (sessions.register(session)) {
            case AgentSessions.Registration.Full _ -> new Opening.Full();
            case AgentSessions.Registration.Registered(var replaced) -> {
                replaced.ifPresent(older -> {
                    dismiss(older, "a newer connection took over");
                    outlast(older, session);
                    session.wantRefresh();
                });
                begin(session, message, stored);
                if (stored.isPresent() && channel.isPresent()) {
                    metrics.reconnected(resumes);
                }
                yield new Opening.Opened(session);
            }
        };
    }

    /**
     * The copy's reports were stored as the original's, and the original only sends changes, so it
     * is asked for its full state.
     */
    private void askForEverything(AgentSession original) {
        pushes.later(() -> {
            original.turn.lock();
            try {
                original.wantRefresh();
                original.state(original.state().withFullStateWanted(true));
            } finally {
                original.turn.unlock();
            }
            pushes.push(original);
        });
    }

    /** Whether the connection would displace another one that displaced it before. */
    private boolean isFlapping(
            Peer peer, Optional<PushChannel> channel, AgentMessage message, Instant now) {
        return channel.isPresent()
                && !peer.credential().multiplex()
                && sessions.find(message.id())
                        .filter(older -> older.channel().isPresent())
                        .filter(older -> !older.peer().credential().multiplex())
                        .filter(older -> flapDetector.isClone(older, message, now))
                        .isPresent();
    }

    /**
     * An agent that is connected to another replica stays there until the newcomer has said who it
     * is: it may be a copy on another machine.
     */
    private void begin(AgentSession session, AgentMessage message, Optional<Agent> stored) {
        boolean done = false;
        try {
            if (stored.isPresent()) {
                session.announceLater(stored.get());
                if (session.connection().isEmpty()
                        || message.report().description().isPresent()
                        || !cloneDetector.isElsewhere(stored.get())) {
                    announce(session, stored.get());
                }
            }
            done = true;
        } finally {
            if (!done) {
                sessions.remove(session);
            }
        }
    }

    /** From now on the agent belongs to the session, and what is stored of it does not change. */
    private void announce(AgentSession session, Agent stored) {
        presence.connected(session, stored);
        session.announced();
        if (cloneDetector.isElsewhere(stored)) {
            cloneDetector.moved(stored);
            // The older connection may have been in the middle of a message.
            session.wantRefresh();
        }
    }

    /** Polls of one agent with one credential share a session, whatever connection they use. */
    private Optional<AgentSession> pooled(Peer peer, AgentId id) {
        return sessions.find(id)
                .filter(session ->
                        peer.transport() == OpampTransport.HTTP
                                && session.peer().transport() == OpampTransport.HTTP
                                && session.peer()
                                        .credential()
                                        .credential()
                                        .equals(peer.credential().credential()));
    }

    /** The connection of a gateway stays, for the other agents on it. */
    private void dismiss(AgentSession older, String reason) {
        older.channel()
                .filter(_ -> !older.peer().credential().multiplex())
                .ifPresent(channel -> pushes.later(() -> channel.close(CLOSE_POLICY, reason)));
    }

    /** The client is judged again, and told why, when it reconnects or sends its next message. */
    private void cutOff(AgentSession session, String bound) {
        if (bound.equals(Agent.REVOKED)) {
            end(session, Presence.Ending.ofRevocation());
        } else if (session.connection().isPresent()) {
            giveUp(session);
        } else {
            // Without a connection ID, ending it would take the new credential's session offline.
            sessions.remove(session);
        }
        dismiss(session, "the agent is no longer bound to this credential");
    }

    /**
     * Waits until nothing more is written for {@code older}, which may be in the middle of a
     * message. What was read of the agent before that may miss it, and the newer connection would
     * take for stored what is not.
     */
    private void outlast(AgentSession older, AgentSession newer) {
        releasePermitIfBusy(older);
        try {
            if (older.turn.tryLock(mostForOlder.toNanos(), TimeUnit.NANOSECONDS)) {
                older.turn.unlock();
            } else {
                LOG.log(Level.WARNING, "agent " + older.id() + ": its previous connection is busy");
                pushes.later(() -> pushAfter(older, newer));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The older one may still store an assignment, of which nobody else would tell the newer. */
    private void pushAfter(AgentSession older, AgentSession newer) {
        older.awaitTurn();
        pushes.queue(newer);
    }

    /** Whether a connection speaks for the agent, here or on another replica. */
    boolean isHeld(AgentId id) {
        return sessions.find(id).isPresent() || cloneDetector.isHeldElsewhere(id);
    }

    /** An agent that another replica held is connected to {@code replica} now. */
    public void moved(AgentId id, String replica) {
        sessions.find(id)
                .ifPresent(session ->
                        cloneDetector.movedTo(session, replica, ports.clock().instant()));
    }

    /**
     * Something of an agent changed. Where two connections claim it, the end of one may have taken
     * it offline while the other goes on.
     */
    public boolean isContested(AgentId id) {
        return sessions.find(id).flatMap(AgentSession::rival).isPresent();
    }

    /**
     * @param peer who sent this very message; polls of one session may come from several
     * @param messages of which only the first can say who the agent is
     */
    Processed process(AgentSession session, Peer peer, List<AgentMessage> messages) {
        AgentMessage message = messages.getFirst();
        releasePermitIfBusy(session);
        session.turn.lock();
        try {
            if (session.ended() || !sessions.isCurrent(session)) {
                return new Processed.Replaced();
            }
            if (IdentityRules.ofHost(rivalHost(session, peer), message)
                    instanceof IdentityRules.Claim.Clone clone) {
                conflicts.add(
                        session.id(),
                        peer,
                        new ConflictCause.Copy(cloneText(clone)),
                        ports.clock().instant());
                return new Processed.Clone();
            }
            Instant now = ports.clock().instant();
            boolean mayBeClone = !session.isWorkload();
            if (mayBeClone && cloneDetector.isClone(session, peer, message, now)) {
                return new Processed.Clone();
            }
            if (mayBeClone
                    && session.channel().isEmpty()
                    && flapDetector.isPollingClone(session, message, now)) {
                conflicts.add(session.id(), peer, new ConflictCause.Copy(POLLING), now);
                return new Processed.Clone();
            }
            // The first message alone does not tell; see begin.
            if (message.report().description().isPresent()
                    || session.heard().sequence().isPresent()) {
                session.unannounced().ifPresent(stored -> announce(session, stored));
            }
            return answer(session, messages);
        } finally {
            session.turn.unlock();
        }
    }

    /**
     * An agent may have nothing more to say for a long time, so what failed is not left to its next
     * message.
     */
    private Processed answer(AgentSession session, List<AgentMessage> messages) {
        boolean done = false;
        try {
            ServerToAgent answer = processor.process(session, messages);
            done = !FleetEvaluation.isOwed(session);
            return new Processed.Answered(answer);
        } catch (BindingLostException _) {
            done = true;
            return new Processed.Replaced();
        } finally {
            if (!done) {
                pushes.owe(session);
            }
        }
    }

    /**
     * Like {@link #process}, for a heartbeat, when it takes nothing but the session; on a thread
     * that must not wait; the answer is framed. Empty when nothing has happened.
     */
    Optional<byte[]> processNow(AgentSession session, AgentMessage heartbeat) {
        // Agents that poll or have a rival need the checks of process.
        if (session.channel().isEmpty()
                || session.rival().isPresent()
                || session.unannounced().isPresent()
                || !session.turn.tryLock()) {
            return Optional.empty();
        }
        try {
            return session.ended() || !sessions.isCurrent(session)
                    ? Optional.empty()
                    : processor.processNow(session, heartbeat).map(session::framed);
        } finally {
            session.turn.unlock();
        }
    }

    /** Polls from two addresses under one UID may come from two machines. */
    private static Optional<String> rivalHost(AgentSession session, Peer peer) {
        return session.peer().remoteAddress().equals(peer.remoteAddress())
                ? session.rivalHost()
                : Optional.of(session.state().agent().description().hostName());
    }

    /** Leader: forgets requests and conflicts that are old; returns whose they were. */
    public List<AgentId> expire() {
        Instant now = ports.clock().instant();
        List<AgentId> changed = new ArrayList<>(requests.expire(now));
        changed.addAll(conflicts.expire(now));
        return changed;
    }

    /** The connection of the agent is over. Only the current session takes it offline. */
    void end(AgentSession session, Presence.Ending ending) {
        end(session, ending, Optional.empty());
    }

    private void end(AgentSession session, Presence.Ending ending, Optional<ResumePoint> point) {
        releasePermitIfBusy(session);
        session.turn.lock();
        try {
            pushes.forget(session);
            if (!session.end() || !sessions.remove(session)) {
                return;
            }
            // After the drain, one statement takes the replica's remaining agents offline.
            if (!stopping) {
                presence.disconnected(session, ending, point);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "agent " + session.id() + ": could not be marked offline", e);
        } finally {
            session.turn.unlock();
        }
    }

    /**
     * Ends a session whose agent is about to reconnect, after its message in progress, and stores
     * its resume point. It does nothing if the agent is behind a gateway, or if the message takes
     * too long: that session ends when its socket closes, and cannot resume.
     *
     * @param storedWith the {@link #fingerprint} from before the first report of the session
     */
    void handOver(AgentSession session, Presence.Ending ending, String storedWith)
            throws InterruptedException {
        if (session.connection().isEmpty()
                || !session.turn.tryLock(HANDOVER_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            return;
        }
        try {
            end(
                    session,
                    ending,
                    session.isResumable()
                            ? Optional.of(
                                    new ResumePoint(
                                            session.state().lastSequence().orElseThrow(),
                                            storedWith))
                            : Optional.empty());
        } finally {
            session.turn.unlock();
        }
    }

    /** The session belongs to a clone: the original may come back under its UID. */
    void giveUp(AgentSession session) {
        end(session, Presence.Ending.of(DisconnectCause.NETWORK));
    }

    private static String cloneText(IdentityRules.Claim.Clone clone) {
        return "host %s claims the instance UID of %s, which is online; it gets its own"
                .formatted(clone.host(), clone.originalHost());
    }

    /** Those of the sessions that are due whose stored agents may have changed. */
    public List<AgentSession> toReadAgain(List<AgentSession> due) {
        return refresh.changedAmong(due, ports.clock().instant());
    }

    public void flushLastSeen() {
        presence.lastSeen().flush(store);
    }

    public void flushEvents() {
        presence.flushEvents();
    }

    public void onlyReplica(boolean isOnly) {
        writer.onlyReplica(isOnly);
    }

    /** Writes everything that is collected in memory. */
    public void flushAll() {
        presence.flushAll();
    }

    /** From now on the end of a session writes nothing. */
    public void stop() {
        stopping = true;
        pushes.stop();
    }

    public void publish(List<AgentId> ids) {
        presence.publish(ids);
    }

    /** A push keeps the turn for as long as its agent does not read. */
    private static void releasePermitIfBusy(AgentSession session) {
        if (session.turn.isLocked()) {
            MessageConcurrencyLimiter.releasePermit();
        }
    }
}
