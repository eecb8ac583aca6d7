package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.Optional;

/** Gives the simulation the runner's goals, so that it can delay a plan between read and write. */
public final class PlannerGoals {
    private PlannerGoals() {}

    /** Empty for a deleted fleet. */
    public static Optional<FleetView.Goal> of(RolloutRunner runner, Snapshot active, String fleet) {
        return active.fleet(fleet)
                .map(declared -> runner.planning().goals().goal(active, declared));
    }
}
