package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.Snapshot.InventoryFacts;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A fleet as one revision declares it, and the inventory that it is rendered with. Pure. */
public record FleetSource(
        Snapshot revision, Fleet fleet, Function<Agent, InventoryFacts> inventory) {
    /** With the inventory of that revision. */
    public FleetSource(Snapshot revision, Fleet fleet) {
        this(revision, fleet, agent -> revision.inventory(AgentFacts.reported(agent), fleet));
    }

    RenderRequest.AgentContext context(Agent agent, Optional<ComponentSet> components) {
        return AgentFacts.of(inventory.apply(agent), agent).context(components);
    }

    RenderResult render(Agent agent, Optional<ComponentSet> components) {
        return revision.render(fleet, context(agent, components));
    }

    boolean renders(ConfigHash hash, Agent agent, Optional<ComponentSet> components) {
        return render(agent, components) instanceof RenderResult.Rendered rendered
                && rendered.hash().equals(hash);
    }

    /** The processors that the active revision requires of the fleet, and this one does not. */
    public List<String> unenforced(Snapshot active, Fleet current) {
        List<RequiredProcessor> earlier = revision.requiredProcessors(fleet);
        return active.requiredProcessors(current).stream()
                .filter(now -> earlier.stream().noneMatch(each -> each.covers(now)))
                .map(RequiredProcessor::id)
                .distinct()
                .toList();
    }

    public boolean selects(Agent agent) {
        return revision.match(AgentFacts.of(inventory.apply(agent), agent).view())
                        instanceof FleetMatcher.Match.Member(Fleet member)
                && member.name().equals(fleet.name());
    }

    /**
     * The same with the active inventory for hosts that this revision does not know. An inventory
     * entry may itself be the reverted change, so a host gets values of {@code reverted} only if it
     * would otherwise have no configuration.
     */
    FleetSource pinned(Snapshot active, Snapshot reverted, Instant pinnedAt) {
        return new FleetSource(
                revision,
                fleet,
                agent -> {
                    Map<String, String> host = AgentFacts.reported(agent);
                    InventoryFacts own = inventory.apply(agent);
                    InventoryFacts current = active.inventory(host);
                    if (!active.hasNewEntryFor(host, revision)) {
                        return own;
                    }
                    boolean isNew =
                            active.hasNewEntryFor(host, reverted)
                                    && (agent.createdAt().isAfter(pinnedAt) || !selects(agent));
                    InventoryFacts facts =
                            isNew ? own.with(current.without(reverted.inventory(host))) : own;
                    FleetSource with = new FleetSource(revision, fleet, _ -> facts);
                    return with.selects(agent)
                                    && with.render(agent, Optional.empty())
                                            instanceof RenderResult.Rendered
                            ? facts
                            : current.with(facts);
                });
    }
}
