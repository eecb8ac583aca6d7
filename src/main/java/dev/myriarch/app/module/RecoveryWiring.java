package dev.myriarch.app.module;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.promotion.SoakSkips;
import dev.myriarch.delivery.promotion.controller.WithdrawnPromotions;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.PinObstacles;
import dev.myriarch.delivery.recovery.RevisionReconciler;
import dev.myriarch.delivery.recovery.api.ActionPlanBodies;
import dev.myriarch.delivery.recovery.api.CommitActionHandlers;
import dev.myriarch.delivery.recovery.api.CommitActionRunner;
import dev.myriarch.delivery.recovery.api.FleetActionHandlers;
import dev.myriarch.delivery.recovery.api.PromotionHandlers;
import dev.myriarch.delivery.recovery.api.PromotionPlanBodies;
import dev.myriarch.delivery.recovery.api.RevertBodies;
import dev.myriarch.delivery.recovery.api.RollbackPlanHandler;
import dev.myriarch.delivery.recovery.commit.CommitAcceptance;
import dev.myriarch.delivery.recovery.commit.CommitPromotion;
import dev.myriarch.delivery.recovery.commit.CommitUndo;
import dev.myriarch.delivery.recovery.pg.RevertStorePg;
import dev.myriarch.delivery.recovery.plan.ActionPlanner;
import dev.myriarch.delivery.recovery.plan.PromotionPlanner;
import dev.myriarch.delivery.recovery.plan.RollbackPlanner;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.api.CommitLookup;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.marks.FailureAcceptance;
import dev.myriarch.delivery.rollout.pg.AdvanceAcceptancePg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.ReadOnlySwitch;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Builds the actions on fleets and commits, and their plans, on behalf of {@link
 * RolloutCapability}.
 */
final class RecoveryWiring {
    private final RevisionCache revisions;
    private final RevisionReconciler reconciler;
    private final PinObstacles obstacles;
    private final RevertBodies bodies;
    private final Map<Operation, ApiHandler> handlers = new EnumMap<>(Operation.class);

    /**
     * What the actions are carried out with.
     *
     * @param views gives a rollout without its targets
     */
    record Mechanisms(
            RolloutRunner runner,
            Function<Rollout, RolloutView> views,
            PromotionWiring promotions,
            FailureAcceptance failures) {}

    RecoveryWiring(
            Core core,
            Mechanisms mechanisms,
            SecretRedactor redactor,
            ReadOnlySwitch readOnly,
            CommitLookup commits) {
        RolloutRunner runner = mechanisms.runner();
        this.revisions = core.repository().revisions();
        FleetContext context =
                new FleetContext(
                        revisions,
                        new FleetRenderer(core.stores().inventory().agents(), revisions),
                        new HeldChanges(
                                core.stores().inventory().agents(),
                                revisions,
                                core.stores().repository().rendered()),
                        new RevertStorePg(core.database()),
                        new RolloutStorePg(core.database()),
                        new RequestedRollouts(
                                runner.planning(),
                                new RolloutViewsPg(core.database()),
                                core.clock()),
                        core.bus(),
                        core.clock());
        RenderedConfigs rendered = core.stores().repository().rendered();
        var planner =
                new ActionPlanner(
                        context, commits.history(), HistoryWiring.labels(core), readOnly::isOn);
        var withdrawals = new WithdrawnPromotions(PromotionWiring.store(core));
        this.obstacles = new PinObstacles(context);
        this.reconciler =
                new RevisionReconciler(
                        context, withdrawals::include, core.repository().assignment()::reassign);

        var plans = new ActionPlanBodies(rendered, redactor);
        this.bodies =
                new RevertBodies(
                        plans,
                        new PrincipalNamesPg(core.database())::find,
                        (commit, scope) -> commits.visible().apply(scope).shown(commit),
                        commits.history(),
                        planner.labels(),
                        revisions);
        ActiveSnapshot snapshot = core.repository().snapshot();
        RenderLimiter renderings = core.repository().renderings();
        PromotionHandlers promotions = promotions(core, mechanisms.promotions(), planner, plans);
        var acceptance =
                new CommitAcceptance(
                        mechanisms.failures(),
                        AdvanceAcceptancePg.of(core.database(), core.clock()),
                        context.rollouts(),
                        commits.links(),
                        commits.history(),
                        (id, request) -> runner.act(id, request, ActionPrecondition.NONE));
        handlers.putAll(promotions.handlers());
        handlers.putAll(
                new FleetActionHandlers(
                                snapshot, planner, withdrawals::causeAfterUnpin, bodies, renderings)
                        .handlers());
        handlers.putAll(
                new CommitActionHandlers(
                                snapshot,
                                commits,
                                new CommitUndo(new FleetReverts(context), planner),
                                new CommitPromotion(promotions.skips(), promotions.planner()),
                                new CommitActionRunner(
                                        context,
                                        acceptance,
                                        promotions,
                                        new AuditLogPg(core.database())),
                                plans,
                                renderings)
                        .handlers());
        handlers.put(
                Operation.GET_ROLLOUT_ROLLBACK_PLAN,
                new RollbackPlanHandler(
                        snapshot,
                        context.rollouts(),
                        mechanisms.views(),
                        new RollbackPlanner(planner, commits.links(), runner.rollbackTargets()),
                        plans,
                        renderings));
    }

    private static PromotionHandlers promotions(
            Core core, PromotionWiring wiring, ActionPlanner planner, ActionPlanBodies plans) {
        return new PromotionHandlers(
                core.repository().snapshot(),
                new SoakSkips(
                        wiring.store(), core.repository().revisions().store(), wiring.hotfixes()),
                new PromotionPlanner(planner, wiring.hotfixes()),
                new PromotionPlanBodies(planner.history(), planner.labels(), plans),
                core.repository().renderings(),
                core.bus(),
                core.clock());
    }

    PinObstacles obstacles() {
        return obstacles;
    }

    RevisionReconciler reconciler() {
        return reconciler;
    }

    Map<String, FleetPinDto> pins(Snapshot active, FleetScope scope) {
        return bodies.pins(
                revisions.pins().values().stream().filter(Pin::holds).toList(), active, scope);
    }

    Map<Operation, ApiHandler> handlers() {
        return handlers;
    }
}
