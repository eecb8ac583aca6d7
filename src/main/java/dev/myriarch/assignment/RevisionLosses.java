package dev.myriarch.assignment;

import dev.myriarch.agent.Agent;
import dev.myriarch.agent.AgentStore;
import dev.myriarch.gitops.Fleet;
import dev.myriarch.gitops.FleetLosses;
import dev.myriarch.gitops.FleetMatcher;
import dev.myriarch.gitops.Snapshot;
import java.util.Optional;

/** Holds every agent that has a fleet against the fleets of a revision. Thread-safe. */
public final class RevisionLosses implements FleetLosses {
    private final AgentScan agents;

    public RevisionLosses(AgentStore agents, AssignmentStore assignments) {
        this.agents = new AgentScan(agents, assignments);
    }

    @Override
    public Losses of(Snapshot candidate) {
        Losses[] losses = {Losses.NONE};
        agents.each(agent -> {
            Optional<String> before = agent.assignment().fleet();
            if (before.isPresent()) {
                losses[0] = losses[0].plus(before, fleet(candidate, agent), candidate);
            }
        });
        return losses[0];
    }

    private static Optional<String> fleet(Snapshot candidate, Agent agent) {
        AgentFacts facts = AgentFacts.of(candidate, agent);
        return facts.isAssignable()
                        && FleetMatcher.match(candidate.fleets(), facts.view())
                                instanceof FleetMatcher.Match.Member(Fleet fleet)
                ? Optional.of(fleet.name())
                : Optional.empty();
    }
}
