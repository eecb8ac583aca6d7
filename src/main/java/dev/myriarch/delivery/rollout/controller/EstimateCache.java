package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.backlog.ExporterWait;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.lib.base.BoundedCache;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Computes and caches when rollouts will finish, so that the cost does not grow with the number of
 * viewers. An estimate is reused for up to five minutes while its rollout is unchanged, and for 15
 * seconds while targets keep changing. Thread-safe.
 */
public final class EstimateCache {
    private static final Duration MAX_AGE_AFTER_CHANGE = Duration.ofSeconds(15);
    private static final Duration MAX_AGE = Duration.ofMinutes(5);
    private static final int MAX_ENTRIES = 200;

    private final RolloutViews views;
    private final RolloutStore rollouts;
    private final BoundedCache<RolloutId, Known> known = BoundedCache.lru(MAX_ENTRIES);

    /**
     * @param status the rollout cannot be in another one
     */
    private record Known(
            RolloutStatus status, Instant state, Instant at, Optional<Estimate> estimate) {
        boolean holds(Rollout.State now, Instant time) {
            Duration age = Duration.between(at, time);
            return status == now.status()
                    && age.compareTo(state.equals(now.updatedAt()) ? MAX_AGE : MAX_AGE_AFTER_CHANGE)
                            < 0;
        }
    }

    public EstimateCache(RolloutViews views, RolloutStore rollouts) {
        this.rollouts = rollouts;
        this.views = views;
    }

    /**
     * @param view as for a tick
     */
    public Optional<Estimate> of(RolloutView view, Instant now) {
        boolean hasBacklog =
                view.targets().stream()
                        .anyMatch(each ->
                                BacklogRules.holding(view.rollout(), each, now).isPresent());
        boolean awaitsExporter =
                view.targets().stream()
                        .anyMatch(each ->
                                BacklogRules.exporterWait(view.rollout(), each, now)
                                        .filter(wait -> wait.state() != ExporterWait.State.UNKNOWN)
                                        .isPresent());
        return alone(view, now)
                .map(estimate ->
                        estimate.latestEnd().isPresent() && awaitsExporter
                                ? estimate.openEnded(
                                        "agents wait until an edited exporter delivers")
                                : estimate)
                .map(estimate ->
                        estimate.latestEnd().isPresent() && hasBacklog
                                ? estimate.openEnded("agents wait until their queues have drained")
                                : estimate)
                .map(estimate ->
                        estimate.latestEnd().isPresent() && mayGiveWay(view.rollout())
                                ? estimate.openEnded(
                                        "agents may have to wait for the fleet's other rollout")
                                : estimate);
    }

    /** Not cached: the other rollout starts and finishes without changing this one. */
    private boolean mayGiveWay(Rollout rollout) {
        return !Forecast.anywhere(rollout).isEmpty()
                && rollouts.live(rollout.change().fleet()).stream()
                        .anyMatch(other -> !other.id().equals(rollout.id()));
    }

    private Optional<Estimate> alone(RolloutView view, Instant now) {
        Rollout rollout = view.rollout();
        if (rollout.state().status() == RolloutStatus.WAITING_APPROVAL
                && !Forecast.needsZones(view.policy())) {
            // The end moves with the clock while nothing runs, and this needs no query.
            return Forecast.of(view, Forecast.anywhere(rollout), now);
        }
        Optional<Known> before = Optional.ofNullable(known.get(rollout.id()));
        if (before.isPresent() && before.get().holds(rollout.state(), now)) {
            return before.get().estimate();
        }
        boolean isLive = rollout.state().status().isLive();
        List<Estimate.TargetGroup> waiting =
                isLive && Forecast.needsZones(view.policy())
                        ? views.waiting(rollout.id(), view.policy())
                        : Forecast.anywhere(rollout);
        Optional<Estimate> estimate = Forecast.of(view, waiting, now);
        if (isLive) {
            known.put(
                    rollout.id(),
                    new Known(
                            rollout.state().status(), rollout.state().updatedAt(), now, estimate));
        }
        return estimate;
    }
}
