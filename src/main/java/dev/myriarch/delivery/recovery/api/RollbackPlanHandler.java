package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.recovery.plan.RollbackPlanner;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.api.RolloutHandlers;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import java.util.function.Function;

/**
 * Shows what the rollback of a rollout would take back. Thread-safe.
 *
 * @param views gives a rollout without its targets
 */
public record RollbackPlanHandler(
        ActiveSnapshot snapshot,
        RolloutStore rollouts,
        Function<Rollout, RolloutView> views,
        RollbackPlanner planner,
        ActionPlanBodies bodies,
        RenderLimiter renderings)
        implements ApiHandler {
    @Override
    public ApiResponse handle(ApiRequest request) {
        Rollout rollout = RolloutHandlers.seen(rollouts, request);
        Snapshot active =
                snapshot.reload()
                        .orElseThrow(() -> RequestedFleet.unknown(rollout.change().fleet()));
        ActionPlan plan = renderings.take(isOver -> planner.plan(active, rollout, isOver));
        return ApiResponse.json(
                bodies.plan(
                                plan,
                                "",
                                ActionRules.refusal(views.apply(rollout), OperatorAction.ROLLBACK)
                                        .orElse(""))
                        .toValue());
    }
}
