package dev.myriarch.delivery.executor;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.EffectDispatcher;
import dev.myriarch.delivery.rollout.decision.Effect;

/**
 * Dispatches the external effects of rollouts: updates and notices to the executors, queries to the
 * checks of waves. Thread-safe.
 */
public record ExternalEffectDispatcher(ExecutorCalls executors, CheckCalls checks)
        implements EffectDispatcher {
    @Override
    public void tell(Effect.Notify notice) {
        executors.tell(notice);
    }

    @Override
    public void start(Effect.StartUpdates updates) {
        executors.start(updates);
    }

    @Override
    public void cancel(Effect.CancelUpdates updates) {
        executors.cancel(updates);
    }

    @Override
    public boolean isBusy(RolloutId rollout) {
        return executors.isBusy(rollout);
    }

    @Override
    public void ask(Effect.AskCheck question) {
        checks.ask(question);
    }
}
