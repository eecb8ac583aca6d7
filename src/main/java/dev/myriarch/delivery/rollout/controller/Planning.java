package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.audit.AuditEvent;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the planners of configurations, versions and host packages share: the reads and checks
 * around a plan, and its write. Thread-safe.
 */
public final class Planning {
    private final RolloutRunner.Stores stores;
    private final DecisionWriter writer;
    private final Supplier<Surroundings> surroundings;
    private final Supplier<UUID> newId;
    private final FleetGoals goals;

    Planning(
            RolloutRunner.Stores stores,
            DecisionWriter writer,
            Supplier<Surroundings> surroundings,
            String serverTimezone,
            Supplier<UUID> newId) {
        this.stores = stores;
        this.writer = writer;
        this.surroundings = surroundings;
        this.newId = newId;
        this.goals = new FleetGoals(stores, serverTimezone);
    }

    RolloutRunner.Stores stores() {
        return stores;
    }

    FleetGoals goals() {
        return goals;
    }

    MovedAgents moved() {
        return stores.moved();
    }

    HoldGuard holds(Snapshot current) {
        return HoldGuard.of(stores.holds(), stores.rollouts(), current);
    }

    /** See {@link Canaries}. */
    Decision withCanaries(FleetView view, Function<FleetView, Decision> planner) {
        return stores.canaries().plan(view, planner);
    }

    /** The live rollout of a fleet, for the planner. */
    Optional<RolloutView> live(String fleet, RolloutKind kind) {
        return stores.views().live(fleet, kind, surroundings.get());
    }

    RolloutId nextId() {
        return new RolloutId(newId.get());
    }

    boolean write(Decision decision, String actor) {
        return writer.write(decision, actor);
    }

    boolean write(Decision decision, AuditEvent record) {
        return writer.write(decision, record);
    }
}
