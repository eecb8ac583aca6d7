package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Requested;
import dev.myriarch.delivery.rollout.decision.Retry;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What follows when an operator asks for something that {@link ActionRules} allows. */
public final class OperatorSteps {
    private OperatorSteps() {}

    static Decision decide(RolloutView view, Requested request, Instant now) {
        return decide(view, request, Retry.among(Stream.of(view)), now);
    }

    /**
     * @param retry matters only to {@link OperatorAction#RETRY_FAILED}
     */
    static Decision decide(RolloutView view, Requested request, Retry retry, Instant now) {
        Optional<String> refusal = ActionRules.refusal(view, request);
        if (refusal.isPresent()) {
            return Decision.nothing(view.rollout().state().wakeAt(), refusal.get());
        }
        RolloutDraft draft = new RolloutDraft(view, now).by(request.by());
        if (goesOn(request.action()) && ConfigGate.isHeld(view.rollout())) {
            override(draft, OperatorOverride.Kind.CONFIG_GATE, request);
            draft.note(notes -> notes.withPause(pause -> pause.withRejections(List.of())));
        }
        switch (request.action()) {
            case PAUSE -> pause(draft, text("paused", request));
            case RESUME -> resume(draft, request);
            case ABORT -> abort(draft, view, request);
            case APPROVE -> approve(draft, request);
            case ROLLBACK -> rollback(draft, view, request);
            case OVERRIDE_FREEZE -> overrideFreeze(draft, request);
            case OVERRIDE_BACKLOG -> overrideBacklog(draft, request);
            case ACCEPT_VOLUME_DROP, ACCEPT_FINDING -> AnalysisSteps.accept(draft, request);
            case RETRY_FAILED -> {
                if (!retry(draft, retry, request)) {
                    return Decision.nothing(
                            view.rollout().state().wakeAt(),
                            "this change no longer applies to any failed or skipped agent");
                }
            }
        }
        draft.wake(now);
        return draft.decision();
    }

    /** Whether targets may start afterwards that may not now. */
    static boolean goesOn(OperatorAction action) {
        return action == OperatorAction.RESUME || action == OperatorAction.RETRY_FAILED;
    }

    /** Records the person who overrode a rule, to be stored with the rollout. */
    private static void override(
            RolloutDraft draft, OperatorOverride.Kind kind, Requested request) {
        var override = new OperatorOverride(request.by(), draft.context().now(), request.reason());
        draft.note(notes -> notes.with(kind, override));
    }

    private static void overrideFreeze(RolloutDraft draft, Requested request) {
        override(draft, OperatorOverride.Kind.FREEZE, request);
        draft.event(
                "freeze_overridden",
                "warning",
                Optional.empty(),
                Optional.empty(),
                text("freezes are overridden for this rollout", request));
    }

    private static void overrideBacklog(RolloutDraft draft, Requested request) {
        override(draft, OperatorOverride.Kind.BACKLOG, request);
        draft.event(
                "backlog_overridden",
                "warning",
                Optional.empty(),
                Optional.empty(),
                text(
                        "restarts no longer wait for queued data or edited exporters in this rollout",
                        request));
    }

    private static String text(String done, Requested request) {
        return request.reason().isBlank() ? done : done + ": " + request.reason();
    }

    /**
     * Pauses for an operator. If the server has paused the rollout already, its reason is appended,
     * unless it is about findings, which can end during the pause.
     */
    private static void pause(RolloutDraft draft, String text) {
        Rollout rollout = draft.context().rollout();
        boolean appends =
                draft.status() == RolloutStatus.PAUSED
                        && !AnalysisSteps.isPausedForFindings(rollout);
        if (!appends) {
            AnalysisSteps.keepPause(draft);
        }
        draft.pauseForOperator(
                text, appends ? text + "; before that: " + rollout.state().reason() : text);
    }

    private static void resume(RolloutDraft draft, Requested request) {
        if (!draft.notes().masking().open().isEmpty()) {
            Set<Subject> _ = AnalysisSteps.recordAcceptance(draft, request);
            AnalysisSteps.keepPause(draft);
        }
        CheckSteps.override(draft, request.reason());
        for (int index = 0; index < draft.waves().size(); index++) {
            WaveDraft wave = draft.waves().get(index);
            if (wave.newFailures() > 0) {
                acknowledge(draft, index, wave.count(TargetStatus.FAILED));
            }
            reopen(draft, index);
        }
        UnprovenWaves.acknowledge(draft);
        draft.set(RolloutStatus.RUNNING, "resumed", "info", text("resumed", request));
    }

    private static void acknowledge(RolloutDraft draft, int wave, int failures) {
        int before = draft.context().rollout().waves().get(wave).acknowledgedFailures();
        if (before != failures) {
            draft.change(new RolloutChange.AcknowledgeFailures(wave, before, failures));
        }
    }

    private static void reopen(RolloutDraft draft, int wave) {
        if (draft.waves().get(wave).status() == WaveStatus.FAILED) {
            draft.set(wave, WaveStatus.RUNNING);
        }
    }

    private static void abort(RolloutDraft draft, RolloutView view, Requested request) {
        cancelUpdates(view).ifPresent(draft::effect);
        draft.change(
                new RolloutChange.EndTargets(
                        TargetStatus.OPEN, TargetStatus.CANCELLED, TargetReason.ABORTED.text()));
        String text = text("aborted", request);
        draft.set(RolloutStatus.ABORTED, "aborted", "warning", text);
        draft.notify("rollout.aborted", text);
    }

    /** The executor is to leave those alone that it was asked to change; empty for none. */
    public static Optional<Effect> cancelUpdates(RolloutView view) {
        if (view.rollout().change().kind() == RolloutKind.CONFIG) {
            return Optional.empty();
        }
        Map<Effect.Update, String> references = new HashMap<>();
        for (TargetView each : view.targets()) {
            RolloutTarget target = each.target();
            // The leader that is calling the executor may die before the answer.
            if (target.state().status().isRunning() || target.hasSlot()) {
                references.putAll(ExecutorSteps.underWay(target));
            }
        }
        return references.isEmpty()
                ? Optional.empty()
                : Optional.of(new Effect.CancelUpdates(view.rollout().id(), references));
    }

    private static void approve(RolloutDraft draft, Requested request) {
        draft.change(new RolloutChange.ApproveWave(draft.currentWave(), request.by()));
        CheckSteps.prepare(draft);
        AnalysisSteps.restart(draft, _ -> false);
        draft.set(
                RolloutStatus.RUNNING,
                "approved",
                "info",
                text(WaveSteps.label(draft) + " was approved", request));
    }

    /** Targets whose earlier rollback failed get another attempt. */
    private static void rollback(RolloutDraft draft, RolloutView view, Requested request) {
        for (TargetView each : view.targets()) {
            RolloutTarget target = each.target();
            if (RollbackRules.isLost(target)) {
                // An executor does nothing twice that is asked for under the same name.
                boolean needsName = draft.context().kind().isVersioned();
                draft.change(
                        new RolloutChange.UpdateTarget(
                                target.with(
                                        needsName ? target.state().attempted() : target.state(),
                                        RollbackRules.repeated(target, draft.context().now()))));
            }
        }
        RollbackPass.begin(draft, text("rolled back", request), request.allowUnmasked());
    }

    /** Returns false if there is neither a target nor a failed wave check to retry. */
    private static boolean retry(RolloutDraft draft, Retry retry, Requested request) {
        List<AgentId> again = retry.agents();
        if (again.isEmpty() && !draft.context().rollout().hasFailedCheck()) {
            return false;
        }
        CheckSteps.reset(draft, retry.waves());
        AnalysisSteps.noteReopening(draft);
        AnalysisSteps.restart(
                draft, each -> each.severity() == CheckFinding.Severity.FAIL && !again.isEmpty());
        if (!again.isEmpty()) {
            // The analysis may have chosen the next host while the retried one counted as failed.
            draft.analysis().map(Analysis::withoutTrialHosts).ifPresent(draft::setAnalysis);
        }
        UnprovenWaves.resetAcknowledged(draft);
        draft.change(
                new RolloutChange.RetryTargets(
                        again, draft.context().kind(), draft.context().now()));
        for (int index = 0; index < draft.waves().size(); index++) {
            // Not the count of the wave: the operator has not seen what failed after the reading.
            acknowledge(draft, index, retry.stillFailed().getOrDefault(index, 0));
            reopen(draft, index);
        }
        draft.set(
                RolloutStatus.RUNNING,
                "retried",
                "info",
                text(
                        again.isEmpty() ? "rerunning the wave's checks" : another(again.size()),
                        request));
        return true;
    }

    private static String another(int agents) {
        return agents == 1 ? "retrying 1 agent" : "retrying " + agents + " agents";
    }
}
