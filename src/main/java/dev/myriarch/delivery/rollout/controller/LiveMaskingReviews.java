package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Repeats the {@link MaskingReview} of live rollouts: once for a rollout that another leader has
 * created, and after each commit for one with an open finding. Thread-safe.
 */
final class LiveMaskingReviews {
    private final Planning planning;
    private final InstantSource clock;
    private final Set<RolloutId> reviewed = ConcurrentHashMap.newKeySet();
    private volatile Optional<Snapshot> last = Optional.empty();

    LiveMaskingReviews(Planning planning, InstantSource clock) {
        this.planning = planning;
        this.clock = clock;
    }

    void run(Snapshot active) {
        if (last.equals(Optional.of(active))) {
            return;
        }
        Collection<RolloutId> live =
                planning.stores().rollouts().liveByFleet(RolloutKind.CONFIG).values();
        reviewed.retainAll(live);
        for (RolloutId id : live) {
            review(active, id);
            reviewed.add(id);
        }
        last = Optional.of(active);
    }

    private void review(Snapshot active, RolloutId id) {
        for (int attempt = 0; attempt < RolloutRunner.ATTEMPTS; attempt++) {
            boolean isDone =
                    planning.stores()
                            .rollouts()
                            .find(id)
                            .filter(this::isDue)
                            .flatMap(
                                    new MaskingReview(planning.stores(), active, clock.instant())
                                            ::again)
                            .map(decision -> planning.write(decision, RolloutRunner.GITOPS))
                            .orElse(true);
            if (isDone) {
                return;
            }
        }
        throw RolloutRunner.lost("rollout " + id);
    }

    private boolean isDue(Rollout rollout) {
        RolloutStatus status = rollout.state().status();
        return status.isLive()
                && status != RolloutStatus.ROLLING_BACK
                && !(reviewed.contains(rollout.id()) && rollout.notes().masking().open().isEmpty());
    }
}
