package dev.myriarch.opamp;

import dev.myriarch.domain.AgentId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The sessions of this replica by agent; one for each agent. Thread-safe and bounded. */
final class AgentSessions {
    private final int shared;
    private final int reserved;
    private final Map<AgentId, AgentSession> current = new ConcurrentHashMap<>();

    /**
     * @param shared places that any agent may take
     * @param reserved more of them for connections, because anybody with a token can fill the
     *     others by polls under ever new UIDs
     */
    AgentSessions(int shared, int reserved) {
        this.shared = shared;
        this.reserved = reserved;
    }

    /** The outcome of a registration. */
    sealed interface Registration {
        /**
         * @param replaced the older session of the same agent
         */
        record Registered(Optional<AgentSession> replaced) implements Registration {}

        record Full() implements Registration {}
    }

    Registration register(AgentSession session) {
        int places = session.channel().isPresent() ? shared + reserved : shared;
        if (current.size() >= places && !current.containsKey(session.id())) {
            return new Registration.Full();
        }
        return new Registration.Registered(
                Optional.ofNullable(current.put(session.id(), session))
                        .filter(older -> older != session));
    }

    Optional<AgentSession> find(AgentId id) {
        return Optional.ofNullable(current.get(id));
    }

    boolean isCurrent(AgentSession session) {
        return current.get(session.id()) == session;
    }

    /** True when {@code session} was the current one. */
    boolean remove(AgentSession session) {
        return current.remove(session.id(), session);
    }

    Collection<AgentSession> all() {
        return List.copyOf(current.values());
    }

    int size() {
        return current.size();
    }
}
