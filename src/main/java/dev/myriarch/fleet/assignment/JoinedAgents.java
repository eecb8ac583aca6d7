package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.assignment.RenderedConfigStore.RenderedConfig;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the agents that got the change of a rollout by entering its fleet with {@code joining:
 * immediate}, so that the rollout has no target for them. Thread-safe.
 */
public record JoinedAgents(FleetRenderer renderer, RevisionCache revisions) {
    /**
     * @param previous what the revision before the change renders for it; may not be stored yet
     */
    public record Joined(
            AgentId agent, String hostName, ConfigHash offered, RenderedConfig previous) {}

    /**
     * Without the agents that the change does not affect, or for which {@code before} does not
     * render.
     */
    public List<Joined> of(UUID rollout, FleetSource before, FleetSource changed) {
        Map<ConfigHash, RenderedConfig> shared = new HashMap<>();
        List<Joined> joined = new ArrayList<>();
        renderer.load(revisions.store().offeredOutside(rollout))
                .forEach(agent -> {
                    Optional<ConfigHash> offered = agent.assignment().desired();
                    if (offered.isPresent()
                            && renderer.render(before, agent)
                                    instanceof RenderResult.Rendered previous
                            && !previous.hash().equals(offered.get())
                            && !renderer.hash(changed, agent)
                                    .equals(Optional.of(previous.hash()))) {
                        RenderedConfig config =
                                shared.computeIfAbsent(
                                        previous.hash(),
                                        _ ->
                                                RenderedConfig.of(
                                                        previous,
                                                        before.fleet(),
                                                        before.revision().revision()));
                        joined.add(
                                new Joined(
                                        agent.id(),
                                        agent.description().hostName(),
                                        offered.get(),
                                        config));
                    }
                });
        return joined;
    }
}
