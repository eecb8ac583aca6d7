package dev.myriarch.rollout.simulation;

import dev.myriarch.assignment.FirstConfig;
import dev.myriarch.assignment.FleetHistory;
import dev.myriarch.domain.AgentId;
import dev.myriarch.gitops.RolloutPolicy.Joining;
import dev.myriarch.rollout.Decision;
import dev.myriarch.rollout.EngineEvent;
import dev.myriarch.rollout.FleetView;
import dev.myriarch.rollout.RolloutDecider;
import dev.myriarch.rollout.RolloutPlanner;
import dev.myriarch.rollout.RolloutView;
import dev.myriarch.rollout.TargetWorkQueue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides for the replicas: the real code, or {@link PlantedMistake} around it. */
interface Mind {
    /** The real code. */
    Mind REAL = new Mind() {};

    /** Whether every second run divides its rollouts as if they were large. */
    default boolean divides() {
        return true;
    }

    default void hear(TargetWorkQueue workQueue, List<AgentId> news) {
        workQueue.hear(news);
    }

    default Decision plan(FleetView view, Instant now) {
        return view.goal().isPresent()
                ? RolloutPlanner.plan(view, now)
                : RolloutPlanner.planDeleted(view, now);
    }

    default FirstConfig firstConfig(FleetHistory fleet) {
        return FirstConfig.choose(Joining.IMMEDIATE, true, fleet, Optional.empty());
    }

    default Decision decide(RolloutView view, EngineEvent event, Instant now) {
        return RolloutDecider.decide(view, event, now);
    }
}
