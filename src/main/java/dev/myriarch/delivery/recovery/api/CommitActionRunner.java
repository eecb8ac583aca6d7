package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.UndoReason;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.commit.CommitAcceptance;
import dev.myriarch.delivery.recovery.commit.FleetAction;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.gen.CommitFleetResultDto;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Carries out the plan of an action on a commit. An error in one fleet does not stop the others.
 * Thread-safe.
 */
public record CommitActionRunner(
        FleetContext context,
        CommitAcceptance acceptance,
        PromotionHandlers promotions,
        AuditLog audit) {
    /**
     * @throws MyriarchException if it failed in every fleet
     */
    List<CommitFleetResultDto> run(CommitPlan plan, Person by, String reason, boolean isExpedited) {
        RequestedCommit request = plan.request();
        Map<String, CommitFleetResultDto> results = new TreeMap<>();
        Map<Pin, ActionPlan> pins = new LinkedHashMap<>();
        List<MyriarchException> errors = new ArrayList<>();
        for (FleetAction.Change change : plan.changes()) {
            String fleet = change.fleet();
            Instant now = context.clock().instant();
            try {
                switch (change) {
                    case FleetAction.Revert revert -> {
                        Pin.Request wanted =
                                UndoReason.ofUndo(
                                        request.commit().commit().sha(),
                                        by.reference(),
                                        reason,
                                        isExpedited,
                                        now);
                        pins.put(
                                new FleetReverts(context)
                                        .revert(
                                                UuidV7.create(now),
                                                request.active(),
                                                fleet,
                                                revert.revert(),
                                                wanted),
                                revert.plan());
                    }
                    case FleetAction.Accept accept -> {
                        acceptance.accept(request.active(), request.commit(), accept, by, reason);
                        results.put(fleet, result(fleet, true, accept.summary()));
                    }
                    case FleetAction.Promote promote -> {
                        String message =
                                promotions.promote(
                                        request.in(fleet),
                                        promote.choice(),
                                        promote.plan(),
                                        reason);
                        results.put(fleet, result(fleet, true, message));
                    }
                }
            } catch (MyriarchException e) {
                // An internal error must reach the log, and its text must not reach the caller.
                if (e.code() == ErrorCode.INTERNAL) {
                    throw e;
                }
                errors.add(e);
                String error = String.valueOf(e.getMessage());
                var details = Value.ofTexts(Map.of("code", e.code().text(), "error", error));
                audit.record(
                        plan.verb().audited().event(now, by.reference(), fleet, false, details));
                results.put(fleet, result(fleet, false, "fleet %s: %s".formatted(fleet, error)));
            }
        }
        if (errors.size() == plan.changes().size()) {
            throw errors.getFirst();
        }
        awaitReverts(request.active(), pins).forEach(each -> results.put(each.fleet(), each));
        return List.copyOf(results.values());
    }

    private List<CommitFleetResultDto> awaitReverts(Snapshot active, Map<Pin, ActionPlan> pins) {
        RevertProgress progress = new RevertProgress(context);
        progress.await(pins.keySet());
        List<CommitFleetResultDto> results = new ArrayList<>();
        pins.forEach((pin, plan) -> {
            RevertProgress.Result result = progress.of(active, pin, plan);
            results.add(
                    new CommitFleetResultDto(
                            pin.fleet(),
                            true,
                            result.message(),
                            result.rollout().map(RolloutId::uuid)));
        });
        return results;
    }

    private static CommitFleetResultDto result(String fleet, boolean isDone, String message) {
        return new CommitFleetResultDto(fleet, isDone, message, Optional.empty());
    }
}
