package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.function.Consumer;

/** Iterates over all agents, loading them in batches. Thread-safe. */
record AgentScan(AgentStore agents, AssignmentStore assignments) {
    private static final int CHUNK = 500;

    void each(Consumer<Agent> consumer) {
        each(agents, assignments.agentIds(), consumer);
    }

    static void each(AgentStore agents, List<AgentId> ids, Consumer<Agent> consumer) {
        for (int from = 0; from < ids.size(); from += CHUNK) {
            agents.findBriefly(ids.subList(from, Math.min(from + CHUNK, ids.size())))
                    .forEach(consumer);
        }
    }
}
