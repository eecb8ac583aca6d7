package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetMatcher;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.sync.FleetLosses;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Holds every agent that has a fleet against the fleets of a revision. Thread-safe. */
public final class RevisionLosses implements FleetLosses {
    /** With more, a commit counts for every fleet that uses a changed object. */
    private static final int MAX_RENDERED_AGENTS = 2_000;

    private final AgentScan agents;

    public RevisionLosses(AgentStore agents, AssignmentStore assignments) {
        this.agents = new AgentScan(agents, assignments);
    }

    @Override
    public Losses of(Snapshot candidate) {
        return among(new AffectedAgents.All(), candidate);
    }

    @Override
    public boolean keepsAllFleets(Snapshot active, Snapshot candidate) {
        if (AffectedAgents.between(active, candidate) instanceof AffectedAgents.Reporting few) {
            Losses losses = among(few, candidate);
            return losses.lost() == 0 && losses.moved() == 0;
        }
        return false;
    }

    @Override
    public Set<String> renderingAlike(
            Snapshot before, Snapshot after, Set<String> fleets, TimeBudget time) {
        AffectedAgents affected = AffectedAgents.between(before, after);
        List<AgentId> ids = agents.assignments().agentIds(affected);
        if (ids.size() > MAX_RENDERED_AGENTS) {
            return Set.of();
        }
        // A fleet without agents gives no evidence, unless the commit is only about other hosts.
        Set<String> alike =
                new HashSet<>(affected instanceof AffectedAgents.Reporting ? fleets : Set.of());
        Set<String> open = new HashSet<>(fleets);
        ComponentSets components = new ComponentSets(agents.agents());
        AgentScan.each(
                agents.agents(),
                ids,
                agent -> {
                    List<String> own =
                            Stream.of(before, after)
                                    .flatMap(each -> fleet(each, agent).stream())
                                    .filter(open::contains)
                                    .toList();
                    if (!own.isEmpty()) {
                        alike.addAll(own);
                        Optional<ConfigHash> hash = hash(before, agent, components, time);
                        if (hash.isEmpty() || !hash.equals(hash(after, agent, components, time))) {
                            own.forEach(open::remove);
                        }
                    }
                });
        alike.retainAll(open);
        return Collections.unmodifiableSet(alike);
    }

    private static Optional<ConfigHash> hash(
            Snapshot snapshot, Agent agent, ComponentSets components, TimeBudget time) {
        AgentFacts facts = AgentFacts.of(snapshot, agent);
        return snapshot.match(facts.view()) instanceof FleetMatcher.Match.Member(Fleet fleet)
                        && facts.lock(fleet).isEmpty()
                        && snapshot.renderShared(fleet, facts.context(components.of(agent)), time)
                                instanceof RenderResult.Rendered rendered
                ? Optional.of(rendered.hash())
                : Optional.empty();
    }

    private Losses among(AffectedAgents affected, Snapshot candidate) {
        Counter counter = new Counter(candidate);
        AgentScan.each(
                agents.agents(),
                agents.assignments().agentIds(affected),
                agent -> {
                    Optional<String> before = agent.assignment().fleet();
                    if (before.isPresent()) {
                        counter.add(before, fleet(candidate, agent));
                    }
                });
        return counter.losses();
    }

    private static Optional<String> fleet(Snapshot candidate, Agent agent) {
        AgentFacts facts = AgentFacts.of(candidate, agent);
        return facts.isAssignable()
                        && candidate.match(facts.view())
                                instanceof FleetMatcher.Match.Member(Fleet fleet)
                ? Optional.of(fleet.name())
                : Optional.empty();
    }
}
