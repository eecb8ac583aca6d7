package dev.myriarch.app.module;

import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.RevisionReconciler;
import dev.myriarch.delivery.recovery.api.FleetActionHandlers;
import dev.myriarch.delivery.recovery.api.RevertBodies;
import dev.myriarch.delivery.recovery.pg.RevertStorePg;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.FleetPinDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.system.ReadOnlySwitch;
import java.util.Map;

/** Builds reverts, pins and restarts of fleets on behalf of {@link RolloutCapability}. */
final class RevertWiring {
    private final RevisionCache revisions;
    private final RevisionReconciler reconciler;
    private final RevertBodies bodies;
    private final FleetActionHandlers handlers;

    RevertWiring(
            Core core,
            RolloutRunner runner,
            SecretRedactor redactor,
            ReadOnlySwitch readOnly,
            GitopsCapability gitops) {
        this.revisions = core.repository().revisions();
        FleetContext context =
                new FleetContext(
                        revisions,
                        new FleetRenderer(core.stores().inventory().agents(), revisions),
                        new RevertStorePg(core.database()),
                        new RolloutStorePg(core.database()),
                        new RequestedRollouts(
                                runner, new RolloutViewsPg(core.database()), core.clock()),
                        core.stores().replicas()::withoutPins,
                        core.bus(),
                        core.clock());
        this.reconciler = new RevisionReconciler(context, core.repository().assignment()::reassign);
        this.bodies =
                new RevertBodies(
                        core.stores().repository().rendered(),
                        redactor,
                        new PrincipalNamesPg(core.database())::find,
                        (commit, scope) -> gitops.commits(scope).shown(commit),
                        new CommitHistoryPg(core.database()),
                        HistoryWiring.labels(core),
                        revisions);
        this.handlers =
                new FleetActionHandlers(
                        core.repository().snapshot(),
                        context,
                        bodies,
                        core.repository().renderings(),
                        readOnly::isOn);
    }

    RevisionReconciler reconciler() {
        return reconciler;
    }

    Map<String, FleetPinDto> pins(Snapshot active, FleetScope scope) {
        return bodies.pins(
                revisions.pins().values().stream().filter(Pin::holds).toList(), active, scope);
    }

    Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }
}
