package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.decision.CheckTexts;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the audit log says of actions of operators. */
public final class ActionRecord {
    private ActionRecord() {}

    /**
     * @param view what the operator acted on
     */
    public static AuditEvent done(RolloutView view, EngineEvent.Requested request, Instant now) {
        Rollout before = view.rollout();
        Map<String, Value> details = details(request);
        details.put("fleet", Value.of(before.change().fleet()));
        details.put("before", Value.of(before.state().status().text()));
        if (request.action() == OperatorAction.APPROVE) {
            int wave = before.state().currentWave();
            details.put("wave", Value.of(before.waves().get(wave).name()));
            details.put("waveNumber", Value.of(wave + 1));
        }
        if (request.action() == OperatorAction.RESUME) {
            List<Value> checks = overridden(view);
            if (!checks.isEmpty()) {
                details.put("overriddenChecks", new Value.Sequence(checks));
            }
        }
        if (request.action() == OperatorAction.ACCEPT_VOLUME_DROP
                || request.action() == OperatorAction.ACCEPT_FINDING
                || (request.action() == OperatorAction.RESUME
                        && !before.notes().masking().open().isEmpty())) {
            List<CheckFinding> accepted =
                    AnalysisSteps.acceptedBy(before, request.action(), request.finding());
            details.put(
                    "findings",
                    Value.ofTexts(accepted.stream().map(each -> each.subject().id()).toList()));
            details.put(
                    request.action() == OperatorAction.ACCEPT_VOLUME_DROP ? "volumeDrop" : "text",
                    Value.of(FindingTexts.inWave(before, accepted)));
        }
        return event(before.id(), request, true, details, now);
    }

    /** The query and result of each check that the operator overrides. */
    private static List<Value> overridden(RolloutView view) {
        RolloutPolicy.Wave wave = view.policy().waves().get(view.rollout().checkedWave());
        return CheckSteps.stuck(view.rollout(), view.policy()).stream()
                .flatMap(state ->
                        wave.checks().stream()
                                .filter(check -> check.name().equals(state.name()))
                                .<Value>map(check ->
                                        CheckTexts.details(
                                                view.rollout(), check, state.overridden())))
                .toList();
    }

    public static AuditEvent refused(
            RolloutId id, EngineEvent.Requested request, MyriarchException refusal, Instant now) {
        Map<String, Value> details = details(request);
        details.put("code", Value.of(refusal.code().text()));
        details.put("error", Value.of(String.valueOf(refusal.getMessage())));
        return event(id, request, false, details, now);
    }

    private static Map<String, Value> details(EngineEvent.Requested request) {
        Map<String, Value> details = new LinkedHashMap<>();
        if (!request.reason().isBlank()) {
            details.put("reason", Value.of(request.reason()));
        }
        return details;
    }

    private static AuditEvent event(
            RolloutId id,
            EngineEvent.Requested request,
            boolean success,
            Map<String, Value> details,
            Instant now) {
        return action(request.action())
                .event(now, request.by(), id.toString(), success, new Value.Mapping(details));
    }

    private static AuditAction action(OperatorAction action) {
        return switch (action) {
            case PAUSE -> AuditAction.PAUSE_ROLLOUT;
            case RESUME -> AuditAction.RESUME_ROLLOUT;
            case ABORT -> AuditAction.ABORT_ROLLOUT;
            case APPROVE -> AuditAction.APPROVE_WAVE;
            case ROLLBACK -> AuditAction.ROLL_BACK_ROLLOUT;
            case RETRY_FAILED -> AuditAction.RETRY_ROLLOUT;
            case OVERRIDE_FREEZE -> AuditAction.OVERRIDE_FREEZE;
            case OVERRIDE_BACKLOG -> AuditAction.OVERRIDE_BACKLOG;
            case ACCEPT_VOLUME_DROP -> AuditAction.ACCEPT_VOLUME_DROP;
            case ACCEPT_FINDING -> AuditAction.ACCEPT_FINDING;
        };
    }
}
