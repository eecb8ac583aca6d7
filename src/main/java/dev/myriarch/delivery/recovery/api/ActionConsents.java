package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.controller.MaskingConsents;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.platform.domain.Principal;
import java.util.List;
import java.util.stream.Collectors;

/** Requires and stores the caller's consent to an action that loses masking. Thread-safe. */
record ActionConsents(FleetContext context, Snapshot active, Principal caller) {
    private static final int MAX_NAMED = 10;

    /**
     * Call it before the action, because the leader may create the rollout at once.
     *
     * @param purpose of the rollouts that the action leads to
     * @throws MyriarchException if a plan needs a consent that the request lacks
     */
    void take(List<ActionPlan> plans, RolloutPurpose purpose, boolean allowUnmasked) {
        String lost =
                plans.stream()
                        .flatMap(plan ->
                                plan.needingConsent().stream()
                                        .map(each ->
                                                "in fleet %s, %s"
                                                        .formatted(plan.target().fleet(), each)))
                        .limit(MAX_NAMED)
                        .collect(Collectors.joining("; "));
        if (!lost.isEmpty() && !allowUnmasked) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "data may be exported unmasked: %s; commit a fix that keeps the masking, or consent with allowUnmasked (myrctl: --allow-unmasked)"
                            .formatted(lost));
        }
        var consents = new MaskingConsents(context.rollouts(), active, caller.fleets()::changes);
        for (ActionPlan plan : plans) {
            consents.give(
                    plan.target().fleet(),
                    plan.consent(purpose, caller.reference(), context.clock().instant()));
        }
    }
}
