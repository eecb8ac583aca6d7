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
import java.util.stream.Collectors;

/**
 * Carries out the plan of an action on a commit. A rejection in one fleet does not stop the others.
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
        Map<String, Pin> stored = pin(plan, by, reason, isExpedited);
        for (FleetAction.Change change : plan.changes()) {
            String fleet = change.fleet();
            Instant now = context.clock().instant();
            try {
                switch (change) {
                    case FleetAction.Revert revert ->
                            pins.put(
                                    Optional.ofNullable(stored.get(fleet))
                                            .orElseThrow(FleetReverts::outdatedPlan),
                                    revert.plan());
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

    /** Stores the pins of an undo, and returns them by fleet. */
    private Map<String, Pin> pin(CommitPlan plan, Person by, String reason, boolean isExpedited) {
        Instant now = context.clock().instant();
        List<FleetReverts.Planned> reverts = new ArrayList<>();
        for (FleetAction.Change change : plan.changes()) {
            if (change instanceof FleetAction.Revert revert) {
                reverts.add(
                        new FleetReverts.Planned(
                                UuidV7.create(now),
                                revert.fleet(),
                                revert.revert(),
                                revert.held()));
            }
        }
        if (reverts.isEmpty()) {
            return Map.of();
        }
        Pin.Request wanted =
                UndoReason.ofUndo(
                        plan.request().commit().commit().sha(),
                        by.reference(),
                        reason,
                        isExpedited,
                        now);
        return new FleetReverts(context)
                .revertAll(plan.request().active(), reverts, wanted).stream()
                        .collect(Collectors.toMap(Pin::fleet, pin -> pin));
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
