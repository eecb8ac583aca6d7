package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.UnloadedTargetSummary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides how a rollout goes on. The same for configurations and versions, and for everybody who
 * asks: the leader with its ticks, the replica that an operator talks to, the simulation.
 *
 * <p>The caller reads a {@link RolloutView}, decides, writes the changes in one transaction, and
 * then runs the effects. What decides remembers nothing, so a decision can be repeated by somebody
 * else: on the same view it is the same one, and on what it has written there is nothing left to do
 * until {@link Decision#wakeAt} or another event.
 */
public final class RolloutDecider {
    private RolloutDecider() {}

    /**
     * @param now the clock of the caller; the database keeps microseconds, and so does the decision
     */
    public static Decision decide(RolloutView view, EngineEvent event, Instant now) {
        Instant at = now.truncatedTo(ChronoUnit.MICROS);
        return switch (event) {
            case EngineEvent.Tick(UnloadedTargetSummary unloaded) -> tick(view, unloaded, at);
            case EngineEvent.Requested requested -> OperatorSteps.decide(view, requested, at);
            case EngineEvent.RetryPrepared(var request, var retry) ->
                    OperatorSteps.decide(view, request, retry, at);
            case EngineEvent.ExecutorNeeded needed -> ExecutorSteps.ask(view, needed, at);
            case EngineEvent.ExecutorAnswered answered -> ExecutorSteps.decide(view, answered, at);
            case EngineEvent.ExecutorFailure failure ->
                    ExecutorFailureSteps.decide(view, failure, at);
            case EngineEvent.CheckAnswered answered -> CheckSteps.decide(view, answered, at);
            case EngineEvent.Analyzed round -> AnalysisSteps.decide(view, round, at);
        };
    }

    private static Decision tick(RolloutView view, UnloadedTargetSummary unloaded, Instant now) {
        if (view.surroundings().readOnly()) {
            return Decision.nothing(Optional.empty(), "an administrator has stopped all changes");
        }
        return switch (view.rollout().state().status()) {
            case PENDING, RUNNING, WAITING_APPROVAL, PAUSED ->
                    ForwardPass.decide(view, unloaded, now);
            case ROLLING_BACK -> RollbackPass.decide(view, unloaded, now);
            case FAILED, COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED ->
                    Decision.nothing(Optional.empty(), "");
        };
    }
}
