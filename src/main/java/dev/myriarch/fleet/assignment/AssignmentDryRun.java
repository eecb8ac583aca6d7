package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Evaluates every agent against a candidate revision with the code that assigns agents, and stores
 * nothing. Thread-safe.
 */
public final class AssignmentDryRun {
    private final AgentScan agents;
    private final ComponentSets components;
    private final Baselines baselines;
    private final StoppedChanges stopped;
    private final Function<Fleet, Optional<SemanticVersion>> versions;

    /** Receives the decision for each agent, on the calling thread. */
    @FunctionalInterface
    public interface Listener {
        void onDecision(Agent agent, AssignmentDecider.Decision decision);
    }

    /**
     * @param versions the target version of a fleet, which Git alone does not know
     */
    public AssignmentDryRun(
            AgentStore agents,
            AssignmentStore assignments,
            Baselines baselines,
            Function<Fleet, Optional<SemanticVersion>> versions) {
        this.agents = new AgentScan(agents, assignments);
        this.components = new ComponentSets(agents);
        this.baselines = baselines;
        this.stopped = new StoppedChanges(agents, baselines);
        this.versions = versions;
    }

    public void run(Snapshot candidate, Listener listener) {
        AssignmentHistory history = baselines.beforePreview(candidate);
        agents.each(agent ->
                listener.onDecision(
                        agent,
                        AssignmentDecider.decide(
                                candidate, agent, components.of(agent), versions, history)));
    }

    /** As {@link StoppedChanges#among}. */
    public Set<AgentId> stopped(
            Snapshot candidate, String fleet, Map<AgentId, ConfigHash> assigned) {
        return stopped.among(baselines.beforePreview(candidate), fleet, assigned);
    }
}
