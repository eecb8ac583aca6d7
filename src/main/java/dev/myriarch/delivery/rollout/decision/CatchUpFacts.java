package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the planner needs, besides its candidates, to let agents catch up.
 *
 * @param beforeStop the agents that missed the last good revision, after which a rollout was
 *     stopped
 * @param backlogs of the connected agents that missed a rollout
 * @param applying how many agents of the fleet are applying a configuration, by site
 * @param held the agents whose missed configuration has a held change that they do not run
 */
public record CatchUpFacts(
        List<Missed> beforeStop,
        Map<AgentId, Backlog> backlogs,
        Map<String, Integer> applying,
        Set<AgentId> held) {
    public static final CatchUpFacts NONE = new CatchUpFacts(List.of(), Map.of(), Map.of());

    public CatchUpFacts {
        beforeStop = List.copyOf(beforeStop);
        backlogs = Map.copyOf(backlogs);
        applying = Map.copyOf(applying);
        held = Set.copyOf(held);
    }

    public CatchUpFacts(
            List<Missed> beforeStop,
            Map<AgentId, Backlog> backlogs,
            Map<String, Integer> applying) {
        this(beforeStop, backlogs, applying, Set.of());
    }

    public CatchUpFacts withHeld(Set<AgentId> agents) {
        return new CatchUpFacts(beforeStop, backlogs, applying, agents);
    }

    /** An agent, and the target of a completed rollout that skipped it. */
    public record Missed(FleetView.Candidate candidate, MissedTarget target) {}
}
