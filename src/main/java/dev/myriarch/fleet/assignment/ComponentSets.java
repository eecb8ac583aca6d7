package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Optional;

/**
 * Component sets of agents; there are few, and none ever changes, so they are kept. Thread-safe.
 */
final class ComponentSets {
    private static final int LIMIT = 512;

    private final AgentStore agents;
    private final BoundedCache<ConfigHash, ComponentSet> known =
            BoundedCache.clearedWhenFull(LIMIT);

    ComponentSets(AgentStore agents) {
        this.agents = agents;
    }

    /** Empty when the agent has not reported its components. */
    Optional<ComponentSet> of(Agent agent) {
        return agent.reported().components().map(Reported.Components::set).flatMap(this::find);
    }

    private Optional<ComponentSet> find(ConfigHash hash) {
        ComponentSet cached = known.get(hash);
        if (cached != null) {
            return Optional.of(cached);
        }
        Optional<ComponentSet> stored = agents.components(hash).map(ComponentSet::new);
        stored.ifPresent(set -> known.put(hash, set));
        return stored;
    }
}
