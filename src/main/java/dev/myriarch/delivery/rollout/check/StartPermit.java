package dev.myriarch.delivery.rollout.check;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Set;

/**
 * Which targets the analysis lets start.
 *
 * @param throughWave all targets up to this wave; -1 for none
 * @param agents these too
 * @param since when the list last changed
 */
public record StartPermit(int throughWave, Set<AgentId> agents, Instant since) {
    public StartPermit {
        agents = Set.copyOf(agents);
    }

    public boolean allows(AgentId agent, int wave) {
        return wave <= throughWave || agents.contains(agent);
    }
}
