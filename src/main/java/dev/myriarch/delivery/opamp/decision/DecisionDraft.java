package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.AttributeText;
import dev.myriarch.delivery.opamp.wire.MessageOrigin;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.platform.domain.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A decision about a message while it is made. Each kind of report has a decider that reads the
 * session here, adds changes and leaves the session as it will be. Confined to one decision.
 */
final class DecisionDraft {
    private final AgentMessage message;
    private final MessageOrigin origin;
    private final Instant now;
    private final List<AgentWrite> changes = new ArrayList<>();
    private SessionState state;
    private boolean assign;
    private boolean requestComponents;

    DecisionDraft(SessionState state, AgentMessage message, MessageOrigin origin, Instant now) {
        this.state = state;
        this.message = message;
        this.origin = origin;
        this.now = now;
    }

    AgentMessage message() {
        return message;
    }

    MessageOrigin origin() {
        return origin;
    }

    Instant now() {
        return now;
    }

    /** The session as far as it is decided. */
    SessionState state() {
        return state;
    }

    void state(SessionState next) {
        state = next;
    }

    /** The agent as it will be after the part that is decided. */
    KnownAgent agent() {
        return state.agent();
    }

    void agent(KnownAgent next) {
        state = state.withAgent(next);
    }

    void contents(KnownAgent.Contents next) {
        agent(agent().withContents(next));
    }

    void add(AgentWrite change) {
        changes.add(change);
    }

    /** Tells something of a type that has one severity. */
    void event(AgentEventType type, String text, Map<String, String> details) {
        add(new AgentWrite.Event(type.event(state.id(), now, AttributeText.cut(text), details)));
    }

    void event(AgentEventType type, Severity severity, String text, Map<String, String> details) {
        add(
                new AgentWrite.Event(
                        type.event(state.id(), now, severity, AttributeText.cut(text), details)));
    }

    /** The fleet is to be evaluated, if the agent has one. */
    void assign() {
        assign = MessageDecider.isAssigned(agent().kind());
    }

    /** The agent has a component set that is not stored. */
    void requestComponents() {
        requestComponents = true;
    }

    /**
     * @param fullState the answer asks for everything, whatever was found meanwhile
     */
    MessageDecision finish(boolean fullState) {
        if (message.report().description().isPresent()) {
            state = state.withAsked(state.asked().withFullStateTold());
        }
        boolean wanted = fullState || state.asked().fullStateWanted();
        return new MessageDecision(
                wanted ? state.askingForFullState(now) : state,
                changes,
                assign,
                wanted,
                requestComponents);
    }
}
