package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.controller.TargetWorkQueue;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;

/** Decides for the replicas: the real code, or {@link PlantedMistake} around it. */
interface Mind {
    /** The real code. */
    Mind REAL = new Mind() {};

    /** Whether every second run divides its rollouts as if they were large. */
    default boolean divides() {
        return true;
    }

    /** Whether the second team's fleet waits for the first team's. */
    default boolean hasUpstream() {
        return false;
    }

    default void hear(TargetWorkQueue workQueue, List<AgentId> news) {
        workQueue.hear(news);
    }

    /** Lets something happen between a decision and its write. */
    default void beforeWrite(World world, Decision decision) {}

    default Decision plan(FleetView view, Instant now) {
        return view.goal().isPresent()
                ? RolloutPlanner.plan(view, now)
                : RolloutPlanner.planDeleted(view, now);
    }

    default AssignmentHistory history(AssignmentHistory real) {
        return real;
    }

    /** What a revert or the leader stores of a fleet. */
    default FleetRevisions revisions(FleetRevisions decided, FleetRevisions before) {
        return decided;
    }

    /** Whether a pin that a commit has released is still checked. */
    default boolean suspendsPins() {
        return true;
    }

    default Pin pin(Pin decided, Pin before, Git git) {
        return decided;
    }

    default RolloutAuthors authors(RolloutAuthors found, Git git) {
        return found;
    }

    /** What the check of an approver reads. */
    default Rollout toApprove(Rollout real) {
        return real;
    }

    default Decision decide(RolloutView view, EngineEvent event, Instant now) {
        return RolloutDecider.decide(view, event, now);
    }
}
