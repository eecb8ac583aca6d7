package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.fleet.agent.AgentWrite;
import java.util.List;
import java.util.stream.Stream;

/**
 * What follows from a message, before the answer is built.
 *
 * @param state the session after the message, once {@code changes} are written
 * @param changes for the store, in order
 * @param assign evaluate the fleet again, after the changes and before the answer
 * @param requestFullState the answer asks for everything
 * @param requestComponents the agent has a component set that is not stored
 */
public record MessageDecision(
        SessionState state,
        List<AgentWrite> changes,
        boolean assign,
        boolean requestFullState,
        boolean requestComponents) {
    public MessageDecision {
        changes = List.copyOf(changes);
    }

    public static MessageDecision nothing(SessionState state) {
        return new MessageDecision(state, List.of(), false, false, false);
    }

    /** This and the decision that was made on its state, as one. */
    public MessageDecision then(MessageDecision next) {
        return new MessageDecision(
                next.state,
                Stream.concat(changes.stream(), next.changes.stream()).toList(),
                assign || next.assign,
                requestFullState || next.requestFullState,
                requestComponents || next.requestComponents);
    }

    /** The same with one more change, which leads to {@code next}. */
    public MessageDecision with(AgentWrite change, SessionState next) {
        return then(new MessageDecision(next, List.of(change), false, false, false));
    }
}
