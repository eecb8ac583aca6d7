package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates the rollouts that operators ask for: reverts and restarts. Thread-safe. */
public final class RequestedRollouts {
    private final Planning planning;
    private final RolloutViews views;
    private final InstantSource clock;

    public RequestedRollouts(Planning planning, RolloutViews views, InstantSource clock) {
        this.planning = planning;
        this.views = views;
        this.clock = clock;
    }

    /**
     * The fleet that a rollout is for.
     *
     * @param agents those that the rollout may include
     */
    public record Scope(Snapshot active, Fleet fleet, List<AgentId> agents) {}

    /** Finds the agents that a revert leaves out. */
    public MovedAgents moved() {
        return planning.moved();
    }

    public MaskingComparer masking() {
        return planning.stores().masking();
    }

    /** The fleet's policy for configurations. */
    public PolicySnapshot policy(Snapshot active, Fleet fleet) {
        return planning.goals().policy(active, fleet.updates().configPolicy(), RolloutKind.CONFIG);
    }

    /**
     * Ends the live rollout and brings the agents what they are assigned. For the leader, after it
     * has evaluated them with the pin. Creates no rollout when no agent lacks anything.
     */
    public void revert(RolloutId id, Scope scope, Pin pin) {
        FleetView.Goal goal =
                planning.goals()
                        .goal(scope.active(), scope.fleet(), pin, pin.request().expedited());
        Set<AgentId> held = moved().heldBy(scope.active(), pin);
        var own =
                new Scope(
                        scope.active(),
                        scope.fleet(),
                        scope.agents().stream().filter(each -> !held.contains(each)).toList());
        for (int attempt = 0; attempt < RolloutRunner.ATTEMPTS; attempt++) {
            Optional<RolloutView> live = planning.live(scope.fleet().name(), RolloutKind.CONFIG);
            if (planning.write(plan(id, own, goal, live), pin.request().by())) {
                return;
            }
        }
        throw RolloutRunner.lost("the rollout of fleet " + scope.fleet().name());
    }

    /**
     * Rolls out the active revision, also to agents for which a revert with the same configuration
     * was stopped. Does nothing while the fleet has a live rollout.
     */
    public void followGit(Scope scope) {
        FleetView.Goal goal = planning.goals().goal(scope.active(), scope.fleet());
        Decision plan = plan(planning.nextId(), scope, goal, Optional.empty());
        boolean _ =
                planning.write(
                        planning.holds(scope.active())
                                .apply(plan, Optional.empty(), clock.instant()),
                        RolloutRunner.GITOPS);
    }

    /**
     * @param record for the audit log; its actor starts the rollout
     * @return false when the fleet has a live rollout of configurations
     */
    public boolean restart(RolloutId id, Scope scope, String reason, AuditEvent record) {
        FleetView.Goal current = planning.goals().goal(scope.active(), scope.fleet());
        FleetView.Goal goal =
                new FleetView.Goal(
                        RolloutPurpose.RESTART,
                        "",
                        current.to(),
                        RolloutOrigin.UI,
                        record.actor(),
                        reason,
                        policy(scope.active(), scope.fleet()).pausingOnFailure(),
                        planning.goals().fleetNotes(scope.active(), scope.fleet()));
        return planning.write(plan(id, scope, goal, Optional.empty()), record);
    }

    private Decision plan(
            RolloutId id, Scope scope, FleetView.Goal goal, Optional<RolloutView> live) {
        String fleet = scope.fleet().name();
        var view =
                new FleetView(
                        fleet,
                        RolloutKind.CONFIG,
                        Optional.of(goal),
                        views.candidates(fleet, goal.policy(), scope.agents()),
                        live,
                        Optional.empty(),
                        id);
        return new MaskingReview(planning.stores(), scope.active(), clock.instant())
                .apply(
                        view,
                        planning.withCanaries(
                                view, each -> RolloutPlanner.planRequested(each, clock.instant())));
    }
}
