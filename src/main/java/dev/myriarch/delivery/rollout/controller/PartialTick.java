package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Loads the next part of a large rollout from its {@link TargetWorkQueue}, decides and writes. */
public record PartialTick(TargetWorkQueue queue, Store store, InstantSource clock) {
    /** Where one rollout is read and written. */
    public interface Store {
        /** See {@code RolloutViews.with}. */
        RolloutView with(RolloutView view, List<AgentId> targets);

        /** See {@code RolloutViews.statuses}. */
        SequencedMap<AgentId, TargetStatus> statuses(Rollout rollout);

        /** See {@code RolloutViews.requested}. */
        List<AgentId> requested(Rollout rollout);

        /** See {@link RollbackGuard#decide}. */
        Decision decide(RolloutView view, EngineEvent tick, Instant now);

        /** False when somebody else was faster. */
        boolean write(Decision decision);
    }

    /**
     * @param bare needs no targets
     * @param begin of the tick
     * @return the last decision of the tick; empty when another part has to follow at once
     */
    public Optional<Decision> decide(RolloutView bare, Instant begin) {
        TargetWorkQueue.Part part = queue.next(bare, begin, () -> store.statuses(bare.rollout()));
        RolloutView view = store.with(bare, part.agents());
        Instant now = clock.instant();
        Decision decision = store.decide(view, part.tick(), now);
        if (bare.rollout().change().kind().isVersioned()
                && decision.rolloutChanges().anyMatch(RolloutChange.EndTargets.class::isInstance)) {
            // A rollback begins, and has to cancel all that the executor was asked for.
            List<AgentId> agents = new ArrayList<>(part.agents());
            agents.addAll(store.requested(bare.rollout()));
            view = store.with(bare, agents);
            decision = store.decide(view, part.tick(), now);
        }
        if (!store.write(withoutUpdates(decision))) {
            return Optional.empty();
        }
        queue.learn(view, decision, clock.instant());
        if (!part.updates().isEmpty()) {
            boolean _ = store.write(new Decision(List.of(), part.updates(), Optional.empty(), ""));
        }
        return part.isLast(decision, now) ? Optional.of(decision) : Optional.empty();
    }

    /** The queue collects them, and returns them with the last part. */
    private static Decision withoutUpdates(Decision decision) {
        return new Decision(
                decision.changes(),
                decision.effects().stream()
                        .filter(effect -> !(effect instanceof Effect.StartUpdates))
                        .toList(),
                decision.wakeAt(),
                decision.reason());
    }
}
