package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.MessageDecider;
import dev.myriarch.delivery.opamp.decision.ResumeRules;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.MessageCodec;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One agent on one connection. A thread that works on the session holds its {@link #turn}, so that
 * messages and pushes take effect in order. The lock is held over database calls and the send of a
 * push on purpose: the next step must see the writes of this step, and only this agent waits. At
 * most one push waits beside the reader.
 */
public final class AgentSession {
    final ReentrantLock turn = new ReentrantLock();
    private final AgentId id;
    private final Peer peer;
    private final Optional<PushChannel> channel;
    private final Optional<String> rivalHost;
    private final Instant since;
    private final Optional<UUID> connection;
    private final ServerToAgent heardOnly;
    private final byte[] heardOnlyFramed;
    private final AtomicBoolean pushQueued = new AtomicBoolean();
    private volatile boolean refreshWanted;

    /** Of the agent's row, from before the last periodic read; 0 before the first one. */
    private volatile long rowVersion;

    private volatile boolean ended;
    private volatile Heard heard;
    private volatile OptionalLong firstSequence = OptionalLong.empty();
    private volatile Optional<Rival> rival = Optional.empty();
    private volatile SessionState state;
    private Optional<ConfigProof> earlyProof = Optional.empty();
    private boolean assignmentOwed;
    private volatile boolean linkOwed;
    private volatile boolean reportsMissing;
    private volatile boolean storeSuspect;

    /** The stored agent while nobody was told yet that it is connected here. */
    private volatile Optional<Agent> unannounced = Optional.empty();

    /**
     * @param channel where pushes go; empty for an agent that polls
     * @param rivalHost host of the agent that was online under this UID when the session began
     */
    AgentSession(
            Peer peer,
            Optional<PushChannel> channel,
            Optional<String> rivalHost,
            SessionState state) {
        this.id = state.id();
        this.peer = peer;
        this.channel = channel;
        this.rivalHost = rivalHost;
        this.heardOnly = ServerMessages.to(id).build();
        this.heardOnlyFramed = MessageCodec.writeFramed(heardOnly);
        this.state = state;
        this.connection =
                peer.transport() == OpampTransport.WEBSOCKET && !peer.credential().multiplex()
                        ? Optional.of(UuidV7.guessable(state.refreshedAt()))
                        : Optional.empty();
        this.since = state.refreshedAt().truncatedTo(ChronoUnit.MICROS);
        this.heard = new Heard(state.refreshedAt(), OptionalLong.empty(), state.refreshedAt());
        // The evaluation may have failed, or nobody was there for it.
        this.assignmentOwed =
                MessageDecider.isAssigned(state.agent().kind())
                        && state.agent().wanted().fleet().isEmpty();
    }

    AgentId id() {
        return id;
    }

    public Peer peer() {
        return peer;
    }

    Optional<PushChannel> channel() {
        return channel;
    }

    Optional<String> rivalHost() {
        return rivalHost;
    }

    /** The answer that says no more than that the agent was heard. */
    ServerToAgent heardOnly() {
        return heardOnly;
    }

    /** An answer to add to. */
    ServerToAgent.Builder answer() {
        return heardOnly.toBuilder();
    }

    /** The bytes of an answer for the socket; not to be changed. */
    byte[] framed(ServerToAgent answer) {
        return answer.equals(heardOnly) ? heardOnlyFramed : MessageCodec.writeFramed(answer);
    }

    /**
     * What the stored agent belongs to while this is its connection. Empty where several may speak
     * for it: polls, which go to any replica, and gateways.
     */
    Optional<UUID> connection() {
        return connection;
    }

    /** The agent stays with the connection that it has until it is clear that it is the same. */
    void announceLater(Agent stored) {
        unannounced = Optional.of(stored);
    }

    Optional<Agent> unannounced() {
        return unannounced;
    }

    void announced() {
        unannounced = Optional.empty();
    }

    /** Whether something was not stored because the agent belonged to another connection. */
    void missesReports(boolean missing) {
        reportsMissing = missing;
    }

    boolean missesReports() {
        return reportsMissing;
    }

    /**
     * The database may have lost committed reports, as in a failover or a restore. The session
     * reads its agent again, and cannot resume until it has requested and stored the full state.
     */
    public void suspectStore() {
        wantRefresh();
        storeSuspect = true;
    }

    /** Whether the agent's next connection can rely on the stored state. Only with the turn. */
    boolean isResumable() {
        return !storeSuspect
                && rival.isEmpty()
                && !reportsMissing
                && ResumeRules.isSettled(state());
    }

    /** When it began, as exactly as the database keeps it. */
    Instant since() {
        return since;
    }

    /** Only with the turn. */
    SessionState state() {
        checkTurn();
        return state;
    }

    /** Only with the turn. */
    void state(SessionState next) {
        checkTurn();
        if (next.awaitsFullState() && !state.awaitsFullState()) {
            storeSuspect = false;
        }
        state = next;
    }

    Instant refreshedAt() {
        return state.refreshedAt();
    }

    boolean isWorkload() {
        return state.agent().description().workload();
    }

    public boolean isBridge() {
        return state.agent().kind() == AgentKind.BRIDGE;
    }

    /** Keeps a comparison until the agent says that it applied the offer. Only with the turn. */
    void earlyProof(Optional<ConfigProof> proof) {
        checkTurn();
        earlyProof = proof;
    }

    /** Only with the turn. */
    Optional<ConfigProof> takeEarlyProof() {
        Optional<ConfigProof> proof = earlyProof;
        earlyProof(Optional.empty());
        return proof;
    }

    /** Whether the fleet of the agent is to be evaluated. Only with the turn. */
    boolean owesAssignment() {
        checkTurn();
        return assignmentOwed;
    }

    /** As the agent got other labels; before anybody else knows the session. */
    void beginsWithAssignment() {
        assignmentOwed = MessageDecider.isAssigned(state.agent().kind());
    }

    /** Only with the turn. */
    void owesAssignment(boolean owed) {
        checkTurn();
        assignmentOwed = owed;
    }

    /** Whether the agent may have a collector or an updater that it is not linked to yet. */
    boolean owesLink() {
        return linkOwed;
    }

    void owesLink(boolean owed) {
        linkOwed = owed;
    }

    /** Asks for a fresh read of the stored agent before the next decision. */
    public void wantRefresh() {
        refreshWanted = true;
    }

    boolean isRefreshWanted() {
        return refreshWanted;
    }

    /** Remembers the version of the agent's row; true when it is the one remembered before. */
    boolean hasRowVersion(long version) {
        boolean isSame = version == rowVersion;
        rowVersion = version;
        return isSame;
    }

    /** A refresh that is asked for from now on needs another read. */
    void refreshBegins() {
        refreshWanted = false;
    }

    /**
     * Another replica registered the agent.
     *
     * @param since when this one learned of it
     * @param spoke when the agent spoke here for the first time well after that
     * @param told whether the other replica said so, and so heard the agent just then
     */
    record Rival(Instant since, Optional<Instant> spoke, boolean told) {}

    Optional<Rival> rival() {
        return rival;
    }

    void rival(Optional<Rival> next) {
        rival = next;
    }

    /** The stored agent may be connected to another replica as well. */
    void rivalAppeared(Instant now, boolean told) {
        // A note that is lost to a message at the same time is found with the next read of the
        // agent.
        if (rival.isEmpty()) {
            rival = Optional.of(new Rival(now, Optional.empty(), told));
        }
    }

    /** Waits until whoever has the turn now is done, and does not keep it. */
    @SuppressWarnings("LockNotBeforeTry") // Nothing happens between: it only waits.
    void awaitTurn() {
        turn.lock();
        turn.unlock();
    }

    /** True for the caller that has to queue a push; false when one waits already. */
    boolean queuePush() {
        return pushQueued.compareAndSet(false, true);
    }

    void pushBegins() {
        pushQueued.set(false);
    }

    /** True for the first caller. Only with the turn. */
    boolean end() {
        checkTurn();
        boolean first = !ended;
        ended = true;
        return first;
    }

    boolean ended() {
        return ended;
    }

    /**
     * The last message.
     *
     * @param sequence its number, unsigned; empty before the first one
     * @param unbroken since when each message had the number after the one before it
     */
    record Heard(Instant at, OptionalLong sequence, Instant unbroken) {
        boolean isFollowedBy(AgentMessage message) {
            return sequence.isPresent() && message.sequence() == sequence.getAsLong() + 1;
        }
    }

    void heard(AgentMessage message, Instant now) {
        Instant unbroken = heard.isFollowedBy(message) ? heard.unbroken() : now;
        heard = new Heard(now, OptionalLong.of(message.sequence()), unbroken);
    }

    Heard heard() {
        return heard;
    }

    /** Before others can find the session. */
    void opensWith(AgentMessage message) {
        firstSequence = OptionalLong.of(message.sequence());
    }

    /** The number of the last message, or of the first one while that is not dealt with yet. */
    OptionalLong lastSequence() {
        OptionalLong last = heard.sequence();
        return last.isPresent() ? last : firstSequence;
    }

    public boolean isSilentSince(Instant moment) {
        return heard.at().isBefore(moment);
    }

    private void checkTurn() {
        if (!turn.isHeldByCurrentThread()) {
            throw new IllegalStateException("the session is used without its turn");
        }
    }
}
