package dev.myriarch.app.module;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.promotion.controller.PromotionReconciler;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import dev.myriarch.delivery.promotion.pg.PromotionStorePg;
import dev.myriarch.delivery.promotion.upstream.SoakWatches;
import dev.myriarch.delivery.promotion.upstream.UpstreamObserver;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.assignment.FleetComparison;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.FleetScope;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Builds the promotion between fleets on behalf of {@link RolloutCapability}. */
final class PromotionWiring {
    private static final Logger LOG = System.getLogger("dev.myriarch.rollout");

    private final PromotionStore store;
    private final HotfixCheck hotfixes;
    private final PromotionReconciler reconciler;
    private volatile Consumer<PromotionEvent> listener = _ -> {};

    PromotionWiring(Core core, SoakWatches watches) {
        this.store = store(core);
        RevisionCache revisions = core.repository().revisions();
        FleetRenderer renderer = new FleetRenderer(core.stores().inventory().agents(), revisions);
        this.hotfixes = new HotfixCheck(revisions.store(), core.clock());
        this.reconciler =
                new PromotionReconciler(
                        revisions,
                        new FleetComparison(renderer),
                        UpstreamObserver.of(
                                store,
                                new RolloutStorePg(core.database()),
                                new RolloutViewsPg(core.database()),
                                watches),
                        hotfixes,
                        new PromotionReconciler.Effects(
                                core.repository().snapshot()::reload,
                                core.repository().assignment()::reassign,
                                fleet ->
                                        core.bus().publish(new BusEvent.FleetVersionChanged(fleet)),
                                this::publish,
                                (fleet, e) ->
                                        LOG.log(
                                                Level.ERROR,
                                                "could not check the promotion of fleet " + fleet,
                                                e)),
                        core.clock());
    }

    static PromotionStore store(Core core) {
        return new PromotionStorePg(
                core.database(),
                AuditLogPg::new,
                transaction ->
                        new PendingPromotionEvents(
                                new KeyValueStorePg(transaction, core.clock()), core.clock()));
    }

    private void publish(PromotionEvent event) {
        LOG.log(Level.INFO, "{0}", event.text());
        listener.accept(event);
    }

    void onEvent(Consumer<PromotionEvent> next) {
        listener = next;
    }

    HotfixCheck hotfixes() {
        return hotfixes;
    }

    PromotionStore store() {
        return store;
    }

    /** By visible fleet, the latest revision that is held. */
    Map<String, String> held(FleetScope scope) {
        Map<String, String> held = new TreeMap<>();
        store.all()
                .forEach((fleet, promotion) ->
                        Stages.waiting(promotion).stream()
                                .filter(stage ->
                                        scope.sees(fleet) && stage.state() == Stage.State.HELD)
                                .forEach(stage -> held.put(fleet, stage.revision())));
        return held;
    }

    PromotionReconciler reconciler() {
        return reconciler;
    }
}
