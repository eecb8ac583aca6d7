package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UnloadedTargetSummary;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.delivery.rollout.policy.Threshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * One tick of a rollout that is pending, running, paused or waiting for approval: evaluates the
 * running targets, applies the failure threshold, advances the waves and starts targets.
 */
public final class ForwardPass {
    private ForwardPass() {}

    static Decision decide(RolloutView view, UnloadedTargetSummary unloaded, Instant now) {
        RolloutDraft draft = new RolloutDraft(view, now);
        draft.besides(unloaded);
        if (draft.status() == RolloutStatus.PENDING) {
            draft.set(RolloutStatus.RUNNING, "started", "info", "rollout started");
        }
        for (TargetView each : view.targets()) {
            if (each.target().state().status().isRunning()) {
                watch(draft, each);
            } else if (UpdaterProgress.isFollowed(draft.context(), each.target())
                    && ProgressRules.hasMoved(draft.context(), each)) {
                draft.update(each, each.target());
            }
        }
        AnalysisSteps.followPause(draft);
        if (draft.status() != RolloutStatus.PAUSED
                && draft.status() != RolloutStatus.ROLLING_BACK
                && !stops(draft)
                && !AnalysisSteps.pauses(draft)) {
            WaveSteps.advance(draft);
            if (draft.status() == RolloutStatus.RUNNING) {
                TargetStarter.start(draft, view, unloaded);
            }
        }
        AnalysisSteps.request(draft);
        return draft.decision();
    }

    /** Follows a target to where it has to wait, so that it is written once. */
    private static void watch(RolloutDraft draft, TargetView view) {
        RolloutTarget target = view.target();
        Verdict verdict = judge(draft.context(), view, target);
        while (verdict instanceof Becomes(var state, var seen)) {
            target = target.with(state, seen);
            if (!state.status().isRunning()) {
                break;
            }
            verdict = judge(draft.context(), view, target);
        }
        if (verdict instanceof Hold hold) {
            draft.wake(hold.until());
        }
        boolean moved = !target.equals(view.target());
        if (moved || ProgressRules.hasMoved(draft.context(), view)) {
            draft.update(view, target);
        }
    }

    /** The rules for a target that was started and is not final. */
    public static Verdict judge(DecisionContext context, TargetView view, RolloutTarget target) {
        return DepartedAgentRules.of(context, view, TargetStatus.CANCELLED)
                .orElseGet(() -> {
                    AgentView agent = view.agent().orElseThrow();
                    Verdict verdict =
                            target.state().status() == TargetStatus.VERIFYING
                                    ? HealthRules.judge(context, target, agent)
                                    : ApplyRules.judge(context, target, agent);
                    return DepartedAgentRules.awaitDeletion(context, target, agent, verdict)
                            .orElse(verdict);
                });
    }

    /** A wave of which too many agents failed, and that was not stopped for it yet. */
    static OptionalInt failedWave(RolloutDraft draft) {
        FailureThreshold threshold = draft.context().policy().failureThreshold();
        return IntStream.rangeClosed(0, draft.currentWave())
                .filter(index -> {
                    WaveDraft wave = draft.waves().get(index);
                    return wave.status() != WaveStatus.FAILED
                            && (Threshold.isReached(threshold, wave.newFailures(), wave.eligible())
                                    || (wave.newFailures() > 0 && isFailedTrial(draft, index)));
                })
                .findFirst();
    }

    private static boolean isFailedTrial(RolloutDraft draft, int wave) {
        return draft.analysis()
                .flatMap(each -> each.release().failedTrial())
                .equals(Optional.of(wave));
    }

    /** Whether too many agents of a wave failed; then the policy says what happens. */
    static boolean stops(RolloutDraft draft) {
        OptionalInt failed = failedWave(draft);
        if (failed.isEmpty()) {
            return false;
        }
        PolicySnapshot policy = draft.context().policy();
        WaveDraft wave = draft.waves().get(failed.getAsInt());
        String why =
                Threshold.isReached(policy.failureThreshold(), wave.newFailures(), wave.eligible())
                        ? "the policy stops at " + Threshold.words(policy.failureThreshold())
                        : "the change has worked on no host of that kind, and others wait for it";
        String text =
                "%d of %d agents in %s failed; %s"
                        .formatted(
                                wave.newFailures(),
                                wave.eligible(),
                                WaveSteps.label(draft, failed.getAsInt()),
                                why);
        draft.set(failed.getAsInt(), WaveStatus.FAILED);
        stop(draft, text);
        return true;
    }

    /** A wave has failed; the policy says what happens. */
    static void stop(RolloutDraft draft, String text) {
        if (draft.context().policy().onFailure() == OnFailure.ROLLBACK) {
            RollbackPass.begin(draft, text, false);
        } else {
            pause(draft, text);
        }
    }

    static void pause(RolloutDraft draft, String text) {
        draft.set(RolloutStatus.PAUSED, "paused", "error", text);
        draft.notify("rollout.paused", text);
    }
}
