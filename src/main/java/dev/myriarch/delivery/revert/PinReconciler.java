package dev.myriarch.delivery.revert;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The leader's work on pins, before each plan: it evaluates the agents of a fleet that was pinned
 * or unpinned, starts the revert, and ends a pin when a commit no longer has the reverted change.
 * Every step can be repeated, so a new leader continues from the stored state.
 */
public final class PinReconciler {
    private final FleetContext context;
    private final Consumer<List<AgentId>> reassign;

    /**
     * @param reassign evaluates agents with the current pins
     */
    public PinReconciler(FleetContext context, Consumer<List<AgentId>> reassign) {
        this.context = context;
        this.reassign = reassign;
    }

    /**
     * A fleet that fails does not hold up the others; its failure is thrown at the end.
     *
     * @param active a revision with which every agent has been evaluated
     */
    public void reconcile(Snapshot active) {
        List<RuntimeException> failures = new ArrayList<>();
        for (Pin pin : context.pins().reload().pins().values()) {
            try {
                Optional<Pin> next = Optional.of(pin);
                while (next.isPresent() && step(active, next.get())) {
                    next = context.pins().current().of(pin.fleet());
                }
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /** Returns whether it stored another state. */
    private boolean step(Snapshot active, Pin pin) {
        return switch (pin.state()) {
            case REQUESTED -> start(active, pin);
            case ACTIVE ->
                    !pin.reverted().checked().equals(active.revision()) && check(active, pin);
            case RELEASING -> finish(active, pin);
            case RELEASED -> false;
        };
    }

    private boolean start(Snapshot active, Pin pin) {
        RolloutId id = new RolloutId(pin.id());
        if (context.rollouts().find(id).isEmpty()) {
            evaluate(active, pin)
                    .ifPresent(scope ->
                            context.requested()
                                    .revert(
                                            id,
                                            scope,
                                            PinnedRevisions.of(pin),
                                            pin.request().expedited()));
        }
        return context.update(pin, pin.with(Pin.State.ACTIVE), List.of());
    }

    private boolean check(Snapshot active, Pin pin) {
        return switch (context.renderer().judge(pin, active)) {
            case FleetRenderer.Verdict.Stays(List<String> remaining) ->
                    context.update(pin, pin.checked(active.revision(), remaining), List.of());
            case FleetRenderer.Verdict.Ends _ ->
                    FleetReverts.release(
                            context,
                            pin,
                            "gitops",
                            (active.fleet(pin.fleet()).isPresent()
                                            ? "revision %s no longer has the reverted change"
                                            : "revision %s deletes the fleet")
                                    .formatted(ShortRevision.of(active.revision())));
        };
    }

    private boolean finish(Snapshot active, Pin pin) {
        evaluate(active, pin)
                .filter(_ -> context.store().endsWithStoppedRevert(pin.fleet()))
                .ifPresent(context.requested()::followGit);
        return context.update(pin, pin.with(Pin.State.RELEASED), List.of());
    }

    /** Empty when Git no longer has the fleet. */
    private Optional<RequestedRollouts.Scope> evaluate(Snapshot active, Pin pin) {
        List<AgentId> members = context.pins().store().members(pin.fleet());
        reassign.accept(members);
        return active.fleet(pin.fleet())
                .map(fleet -> new RequestedRollouts.Scope(active, fleet, members));
    }
}
