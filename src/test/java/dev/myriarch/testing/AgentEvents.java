package dev.myriarch.testing;

import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Optional;

/** Reads the history of an agent without paging. */
public final class AgentEvents {
    private AgentEvents() {}

    /** Newest first. */
    public static List<AgentEvent> latest(AgentStore store, AgentId id, int limit) {
        return store.events(id, Optional.empty(), limit).stream()
                .map(AgentStore.StoredEvent::event)
                .toList();
    }
}
