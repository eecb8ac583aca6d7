package dev.myriarch.delivery.rollout.check;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Which targets the analysis lets start.
 *
 * @param throughWave all targets up to this wave; -1 for none
 * @param agents these too
 * @param since when the list last changed
 * @param failedTrial the wave of a host on which one of several distinct changes has failed, while
 *     that change works on no host and others wait for it
 */
public record StartPermit(
        int throughWave, Set<AgentId> agents, Instant since, Optional<Integer> failedTrial) {
    public StartPermit {
        agents = Set.copyOf(agents);
    }

    /** For all targets up to a wave. */
    public static StartPermit through(int wave, Instant now) {
        return new StartPermit(wave, Set.of(), now, Optional.empty());
    }

    public boolean allows(AgentId agent, int wave) {
        return wave <= throughWave || agents.contains(agent);
    }
}
