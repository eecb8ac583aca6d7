package dev.myriarch.fleet.dataflow;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The sum over the agents of a fleet that are reporting.
 *
 * @param fleet empty text for the agents without a fleet
 * @param agentsQueued those of {@code agentsDropping} that are {@link Queued}
 * @param errors the latest of each component, from any agent
 * @param topAgents those that drop data, then the busiest
 */
public record FleetFlow(
        String fleet,
        Instant at,
        int agentsReporting,
        int agentsDropping,
        int agentsQueued,
        FlowFigures figures,
        Map<ComponentRef, ComponentError> errors,
        List<AgentId> topAgents) {
    public FleetFlow {
        errors = Map.copyOf(errors);
        topAgents = List.copyOf(topAgents);
        if (!figures.hasBytes()) {
            ByteFigures none = new ByteFigures(0, 0, agentsReporting);
            figures = figures.withBytes(Map.of(ByteKey.SENT, none, ByteKey.RECEIVED, none));
        }
    }
}
