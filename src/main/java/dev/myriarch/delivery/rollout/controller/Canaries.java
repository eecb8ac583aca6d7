package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.analysis.CanaryChoice;
import dev.myriarch.delivery.rollout.analysis.Configs;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Plans a new rollout again with what its agents report: hosts with traffic through the change go
 * first, and a change that removes the data flow check gets an approval. Thread-safe.
 *
 * @param rendered the text of a configuration that the server rendered
 */
public record Canaries(FlowStore flows, Function<ConfigHash, Optional<byte[]>> rendered) {

    /** The same for configurations that are not stored yet. */
    public Canaries with(Map<ConfigHash, byte[]> texts) {
        return new Canaries(
                flows, hash -> Optional.ofNullable(texts.get(hash)).or(() -> rendered.apply(hash)));
    }

    /**
     * @param planner makes a plan of a view
     */
    public Decision plan(FleetView view, Function<FleetView, Decision> planner) {
        Decision plan = planner.apply(view);
        return plan.changes().stream()
                .filter(Change.Create.class::isInstance)
                .findFirst()
                .map(create -> choice(view, (Change.Create) create))
                .filter(choice -> !choice.equals(CanaryChoice.NONE))
                .map(choice -> planner.apply(view.with(choice)))
                .orElse(plan);
    }

    /** The targets are in the order of the first plan, which differs from rollout to rollout. */
    private CanaryChoice choice(FleetView view, Change.Create create) {
        if (!view.goal().orElseThrow().policy().gates().dataFlow().enabled()) {
            return CanaryChoice.NONE;
        }
        Map<AgentId, AgentView> agents =
                view.candidates().stream()
                        .map(FleetView.Candidate::agent)
                        .collect(Collectors.toMap(AgentView::id, Function.identity()));
        boolean keepsConfiguration = create.rollout().keepsConfiguration();
        SequencedMap<AgentId, Configs> sample = new LinkedHashMap<>();
        for (RolloutTarget target : create.targets()) {
            AgentView agent = Objects.requireNonNull(agents.get(target.agent()));
            if (agent.link().online()
                    && TargetRefMatcher.isHealthy(agent)
                    && sample.size() < CanaryChoice.MAX_AGENTS) {
                String desired = agent.wanted().desired().map(ConfigHash::hex).orElse("");
                sample.put(
                        agent.id(),
                        keepsConfiguration
                                ? new Configs(desired, desired)
                                : new Configs(target.refs().from(), target.refs().to()));
            }
        }
        return CanaryChoice.of(
                sample,
                flows.find(sample.keySet()),
                hash -> rendered.apply(new ConfigHash(hash)),
                keepsConfiguration);
    }
}
