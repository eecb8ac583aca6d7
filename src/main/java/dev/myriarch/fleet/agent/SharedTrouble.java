package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.AgentId;
import java.util.List;

/**
 * What is wrong with collectors for one and the same reason.
 *
 * @param isDroppingData whether they are unhealthy because they drop data
 * @param cause empty when the state says it all
 * @param tiedFleets the fleets that match them with the same priority; empty in any other state
 * @param agents how many there are
 * @param examples a few of them, by host name
 */
public record SharedTrouble(
        AgentState state,
        boolean isDroppingData,
        String cause,
        List<String> tiedFleets,
        long agents,
        List<Example> examples) {
    public SharedTrouble {
        tiedFleets = List.copyOf(tiedFleets);
        examples = List.copyOf(examples);
    }

    /** One agent. */
    public record Example(AgentId id, String hostName) {}
}
