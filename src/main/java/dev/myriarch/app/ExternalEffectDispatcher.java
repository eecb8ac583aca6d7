package dev.myriarch.app;

import dev.myriarch.executor.CheckCalls;
import dev.myriarch.executor.ExecutorCalls;
import dev.myriarch.rollout.Effect;
import dev.myriarch.rollout.EffectDispatcher;
import dev.myriarch.rollout.RolloutId;

/**
 * Dispatches the external effects of rollouts: updates and notices to the executors, queries to the
 * checks of waves. Thread-safe.
 */
record ExternalEffectDispatcher(ExecutorCalls executors, CheckCalls checks)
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
