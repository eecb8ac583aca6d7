package dev.myriarch.delivery.opamp.session;

import dev.myriarch.delivery.opamp.decision.KnownAgent;
import dev.myriarch.delivery.opamp.decision.MessageDecider;
import dev.myriarch.delivery.opamp.decision.MessageDecision;
import dev.myriarch.delivery.opamp.decision.SessionState;
import dev.myriarch.delivery.opamp.spi.OpampPorts;
import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.CapabilityBits;
import dev.myriarch.delivery.opamp.wire.MessageOrigin;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.http.net.RateLimiter;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Takes messages of a session through decision, writes, assignment and answer. Thread-safe. */
final class MessageProcessor {
    private static final Duration ASK_AGAIN = Duration.ofSeconds(60);

    /**
     * Messages of one agent that change something. An update of a collector takes a hundred; one
     * agent that never rests would fill the database with events and configurations.
     */
    private static final RateLimiter.Rate CHANGES = new RateLimiter.Rate(0.2, 300);

    /** More than a replica has. */
    private static final int MOST_AGENTS = 20_000;

    private final InstantSource clock;
    private final EventBus bus;
    private final ChangeWriter writer;
    private final LastSeen lastSeen;
    private final SessionRefresh refresh;
    private final Steps steps;
    private final TemporaryOffering temporary;
    private final RateLimiter changes;

    MessageProcessor(
            OpampPorts ports,
            ChangeWriter writer,
            LastSeen lastSeen,
            SessionRefresh refresh,
            Steps steps) {
        this.clock = ports.clock();
        this.bus = ports.bus();
        this.writer = writer;
        this.lastSeen = lastSeen;
        this.refresh = refresh;
        this.steps = steps;
        this.temporary = TemporaryOffering.of(ports.inventory());
        this.changes = new RateLimiter(CHANGES, MOST_AGENTS, clock);
    }

    /** The steps after a decision is written, in this order. */
    record Steps(
            FleetEvaluation fleets,
            UpdaterLinking linking,
            ResponseBuilder responses,
            EffectiveConfigVerifier verifier,
            OperatorRequests requests) {}

    /**
     * Decides about messages one after the other, and writes and answers once; the caller has the
     * turn. When it fails, the session asks for the full state with its next answer, because the
     * agent does not send what was lost again.
     */
    ServerToAgent process(AgentSession session, List<AgentMessage> messages) {
        boolean done = false;
        try {
            ServerToAgent answer = prepareAndAnswer(session, messages, clock.instant());
            done = true;
            return answer;
        } finally {
            if (!done) {
                long last = messages.getLast().sequence();
                session.state(session.state().withSequence(last).withFullStateWanted(true));
            }
        }
    }

    private ServerToAgent prepareAndAnswer(
            AgentSession session, List<AgentMessage> sent, Instant now) {
        sent.forEach(message -> heard(session, message, now));
        boolean fresh = refresh.readWhenDue(session, now);
        steps.requests().takeResync(session);
        MessageOrigin origin = writer.origin(session);
        List<AgentMessage> messages =
                sent.stream().map(each -> temporary.translate(session, each, now)).toList();
        MessageDecision all = MessageDecision.nothing(session.state());
        for (AgentMessage message : messages) {
            MessageDecision next = MessageDecider.decide(all.state(), message, origin, now);
            if (!next.changes().isEmpty() && !changes.tryAcquire(session.id().toString())) {
                all = throttled(all, messages.getLast());
                break;
            }
            all = all.then(next);
        }
        return answer(session, messages, steps.verifier().withEarlyProof(session, all), fresh, now);
    }

    /** What was allowed is stored, and the rest is asked for again. */
    private static MessageDecision throttled(MessageDecision allowed, AgentMessage last) {
        if (allowed.changes().isEmpty()) {
            throw new IllegalStateException(
                    "the agent is reporting changes too often and is being throttled");
        }
        SessionState state =
                allowed.state().withSequence(last.sequence()).withFullStateWanted(true);
        return allowed.then(MessageDecision.nothing(state));
    }

    /**
     * Processes a heartbeat that takes nothing but the session; the caller has the turn. Empty when
     * it takes more: then nothing has happened.
     */
    Optional<ServerToAgent> processNow(AgentSession session, AgentMessage message) {
        Instant now = clock.instant();
        if (SessionRefresh.isDue(session, now) || TemporaryOffering.isTemporary(message)) {
            return Optional.empty();
        }
        MessageDecision decision =
                MessageDecider.decide(session.state(), message, writer.origin(session), now);
        if (!isQuiet(session, decision, now)) {
            return Optional.empty();
        }
        heard(session, message, now);
        session.state(decision.state());
        long flags =
                (decision.requestFullState() ? ServerMessages.FULL_STATE : 0)
                        | askForComponents(session, decision.requestComponents(), now);
        return Optional.of(
                flags == 0 ? session.heardOnly() : session.answer().setFlags(flags).build());
    }

    /** Whether {@link #answer} would do nothing but set flags. */
    private boolean isQuiet(AgentSession session, MessageDecision decision, Instant now) {
        KnownAgent agent = decision.state().agent();
        return decision.changes().isEmpty()
                && !decision.assign()
                && !FleetEvaluation.isOwed(session)
                && !session.owesLink()
                && agent.uncompared().isEmpty()
                && steps.responses().owesNothing(decision.state(), now);
    }

    private void heard(AgentSession session, AgentMessage message, Instant now) {
        session.heard(message, now);
        lastSeen.heard(session.id(), now);
    }

    /** Every step that reaches beyond the session has its condition in {@link #isQuiet} too. */
    private ServerToAgent answer(
            AgentSession session,
            List<AgentMessage> messages,
            MessageDecision decision,
            boolean fresh,
            Instant now) {
        KnownAgent before = session.state().agent();
        boolean written = writer.write(session, decision.changes(), now);
        session.state(decision.state());
        boolean displaced = !written && isDisplaced(session, now);
        if (written && (decision.assign() || FleetEvaluation.isOwed(session))) {
            steps.fleets().evaluate(session, now);
            fresh = true;
        }
        if (written) {
            steps.linking().follow(session, before, now);
        }
        ServerToAgent.Builder answer = session.answer();
        boolean wasDeleted = !written && !displaced;
        if (wasDeleted) {
            session.state(session.state().askingForFullState(now));
        }
        long flags = decision.requestFullState() || wasDeleted ? ServerMessages.FULL_STATE : 0;
        answer.setFlags(flags | askForComponents(session, decision.requestComponents(), now));
        boolean restart =
                !messages.getLast().disconnects()
                        && steps.responses().reconcile(session, fresh, now, answer);
        announceMark(session, before);
        boolean proven = written && steps.verifier().prove(session, messages, now);
        if ((written && !decision.changes().isEmpty()) || proven) {
            bus.publish(new BusEvent.AgentStateChanged(List.of(session.id())));
        }
        // A command replaces everything else, so it waits for an answer that says nothing.
        if (ServerMessages.saysSomething(answer)) {
            return answer.build();
        }
        return restart
                ? steps.requests().takeRestart(session, now).orElseGet(session::heardOnly)
                : session.heardOnly();
    }

    /**
     * Why nothing was written: an operator deleted the agent, which registers again as a new one,
     * or it belongs to another connection.
     */
    private boolean isDisplaced(AgentSession session, Instant now) {
        // Before the read, which may find that the agent is back.
        session.missesReports(true);
        boolean displaced = refresh.read(session, now).isPresent();
        if (!displaced) {
            session.missesReports(false);
        }
        return displaced;
    }

    /** Every replica that hears the agent has to know what it is not offered any more. */
    private void announceMark(AgentSession session, KnownAgent before) {
        KnownAgent.Wanted wanted = session.state().agent().wanted();
        if (wanted.desired().equals(before.wanted().desired())
                && !wanted.failed().equals(before.wanted().failed())) {
            bus.publish(new BusEvent.DesiredStateChanged(List.of(session.id())));
        }
    }

    /** Asks again and again, until the components are reported. */
    private static long askForComponents(AgentSession session, boolean wanted, Instant now) {
        SessionState state = session.state();
        boolean due =
                state.asked()
                        .componentsAt()
                        .map(at -> !now.isBefore(at.plus(ASK_AGAIN)))
                        .orElse(wanted);
        if (!due
                || !CapabilityBits.has(
                        state.agent().capabilities(), CapabilityBits.REPORTS_COMPONENTS)) {
            return 0;
        }
        session.state(state.withAsked(state.asked().withComponents(Optional.of(now))));
        return ServerMessages.COMPONENTS;
    }

    /** Reads the agent again and builds what it is owed; empty when that is nothing. */
    Optional<ServerToAgent> push(AgentSession session) {
        Instant now = clock.instant();
        Optional<Agent> _ = refresh.read(session, now);
        if (FleetEvaluation.isOwed(session)) {
            steps.fleets().evaluate(session, now);
        }
        steps.requests().takeResync(session);
        ServerToAgent.Builder answer = session.answer();
        if (session.state().asked().fullStateWanted()) {
            session.state(session.state().askingForFullState(now));
            answer.setFlags(ServerMessages.FULL_STATE);
        }
        KnownAgent read = session.state().agent();
        // The command follows by itself, see command.
        boolean _ = steps.responses().reconcile(session, true, now, answer);
        announceMark(session, read);
        return ServerMessages.saysSomething(answer)
                ? Optional.of(answer.build())
                : Optional.empty();
    }

    /** The restart command that the agent is owed, after everything else was sent. */
    Optional<ServerToAgent> command(AgentSession session) {
        return steps.requests().takeRestart(session, clock.instant());
    }

    /** The command did not leave. */
    void commandFailed(AgentSession session) {
        steps.requests().notSent(session, clock.instant());
    }
}
