package dev.myriarch.app.module;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.api.CommitLookup;
import dev.myriarch.delivery.rollout.api.FailureHandlers;
import dev.myriarch.delivery.rollout.marks.FailedChecks;
import dev.myriarch.delivery.rollout.marks.FailureAcceptance;
import dev.myriarch.delivery.rollout.marks.MarkReconciler;
import dev.myriarch.delivery.rollout.marks.MarkStore;
import dev.myriarch.delivery.rollout.pg.MarkStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import java.util.function.Function;

/** Builds what ends the failures of fleets, on behalf of {@link RolloutCapability}. */
record MarkWiring(MarkReconciler reconciler, FailureHandlers handlers) {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.rollout");

    static MarkWiring of(
            Core core, Function<Rollout, AnalysisSource> sources, CommitLookup commits) {
        RevisionCache revisions = core.repository().revisions();
        var renderer = new FleetRenderer(core.stores().inventory().agents(), revisions);
        MarkStore store = new MarkStorePg(core.database(), AuditLogPg::new);
        return new MarkWiring(
                new MarkReconciler(
                        revisions,
                        renderer,
                        new FailedChecks(store, new RolloutStorePg(core.database()), sources),
                        (fleet, e) ->
                                LOG.log(
                                        System.Logger.Level.ERROR,
                                        "could not check the failures of fleet "
                                                + fleet
                                                + "; they stay open",
                                        e),
                        core.clock()),
                new FailureHandlers(
                        core.repository().snapshot(),
                        new FailureAcceptance(revisions, renderer, store, core.bus(), core.clock()),
                        new RolloutStorePg(core.database()),
                        commits));
    }
}
