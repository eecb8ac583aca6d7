package dev.myriarch.rollout;

import dev.myriarch.audit.AuditAction;
import dev.myriarch.audit.AuditEvent;
import dev.myriarch.base.MyriarchException;
import dev.myriarch.base.Value;
import dev.myriarch.gitops.RolloutPolicy;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the audit log says of actions of operators. */
final class ActionRecord {
    private ActionRecord() {}

    /**
     * @param view what the operator acted on
     */
    static AuditEvent done(RolloutView view, EngineEvent.Requested request, Instant now) {
        Rollout before = view.rollout();
        Map<String, Value> details = details(request);
        details.put("fleet", Value.of(before.change().fleet()));
        details.put("before", Value.of(before.state().status().text()));
        if (request.action() == OperatorAction.APPROVE) {
            int wave = before.state().currentWave();
            details.put("wave", Value.of(before.waves().get(wave).name()));
        }
        if (request.action() == OperatorAction.RESUME) {
            List<Value> checks = overridden(view);
            if (!checks.isEmpty()) {
                details.put("overriddenChecks", new Value.Sequence(checks));
            }
        }
        return event(before.id(), request, true, details, now);
    }

    /** The query and result of each check that the operator overrides. */
    private static List<Value> overridden(RolloutView view) {
        int current = view.rollout().state().currentWave();
        RolloutPolicy.Wave wave = view.policy().waves().get(current);
        return CheckSteps.stuck(view.rollout(), view.policy()).stream()
                .flatMap(state ->
                        wave.checks().stream()
                                .filter(check -> check.name().equals(state.name()))
                                .<Value>map(check ->
                                        CheckTexts.details(
                                                view.rollout(), check, state.overridden())))
                .toList();
    }

    static AuditEvent refused(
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
        };
    }
}
