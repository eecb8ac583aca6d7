package dev.myriarch.fleet.dataflow;

import dev.myriarch.platform.domain.AgentId;
import java.util.Map;
import java.util.Optional;

/**
 * The latest rates of an agent, without its history.
 *
 * @param fleet empty text for an agent without a fleet
 */
public record CurrentFlow(
        AgentId agent,
        String hostName,
        String fleet,
        FlowFigures figures,
        Map<ComponentRef, ComponentError> errors,
        Optional<Dropping> dropping,
        Optional<Queued> queued) {
    public CurrentFlow {
        errors = Map.copyOf(errors);
    }
}
