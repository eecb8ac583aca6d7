package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Plural;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** Waits for the leader to start reverts, and says how far it got. Thread-safe. */
record RevertProgress(FleetContext context) {
    /** How long a request waits for the leader to create the rollouts. */
    private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    record Result(String message, Optional<RolloutId> rollout) {}

    /** Polls the database, because the leader may be another replica and its event may be lost. */
    void await(Collection<Pin> pins) {
        long end = System.nanoTime() + PLAN_TIMEOUT.toNanos();
        while (pins.stream().anyMatch(this::isRequested) && System.nanoTime() - end < 0) {
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean isRequested(Pin pin) {
        return context.pin(pin.fleet())
                .filter(each -> each.id().equals(pin.id()) && each.state() == Pin.State.REQUESTED)
                .isPresent();
    }

    Result of(Snapshot active, Pin pin, ActionPlan plan) {
        // The revert of an upstream fleet can withdraw the promotion. That ends this pin at once if
        // the pinned and the promoted revision have the same settings.
        boolean mayLosePin =
                active.fleet(pin.fleet()).stream()
                        .flatMap(each -> each.upstreams().stream())
                        .anyMatch(each -> context.pin(each).isPresent());
        boolean isRequested = isRequested(pin);
        Optional<Rollout> rollout = context.rollouts().find(new RolloutId(pin.id()));
        String outcome =
                rollout.map(each ->
                                "undoing the change on "
                                        + Plural.of(each.counts().total(), "agent"))
                        .orElse(
                                isRequested
                                        ? "the rollout will start once the leader has planned it"
                                        : withoutRollout(plan.target().diff()));
        return new Result(
                "fleet %s %s to %s; %s%s"
                        .formatted(
                                pin.fleet(),
                                mayLosePin ? "returns" : "is pinned",
                                plan.revisionName(),
                                outcome,
                                plan.consequences()),
                rollout.map(Rollout::id));
    }

    /** A commit or an unpin can end the pin before the leader has started the revert. */
    private static String withoutRollout(FleetDiff diff) {
        return diff.complete() && diff.changed() == 0
                ? "no agent has to change"
                : "the undo started no rollout, but another one may change the agents, so check the fleet's status";
    }
}
