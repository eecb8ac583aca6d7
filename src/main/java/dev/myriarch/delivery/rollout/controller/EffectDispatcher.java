package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.decision.Effect;

/**
 * Runs the {@link Effect}s that involve other systems: notifications, executor calls and checks.
 * Every method returns immediately, so a decision never waits for another system. Thread-safe.
 */
@FunctionalInterface
public interface EffectDispatcher {
    void tell(Effect.Notify notice);

    /** Asks the executor; while it is asked already, nothing happens. */
    default void start(Effect.StartUpdates updates) {
        throw new IllegalStateException("version changes are not available here");
    }

    default void cancel(Effect.CancelUpdates updates) {
        throw new IllegalStateException("version changes are not available here");
    }

    /** Asks a check; while the same question is being asked, nothing happens. */
    default void ask(Effect.AskCheck question) {
        throw new IllegalStateException("checks are not available here");
    }

    /** Whether the executor was asked for this rollout and has not answered yet. */
    default boolean isBusy(RolloutId rollout) {
        return false;
    }
}
