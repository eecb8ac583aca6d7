package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.recovery.commit.FleetAction;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.recovery.plan.CommitDelta;
import dev.myriarch.delivery.rollout.LaterStages;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.fleet.gitops.api.CommitBodies;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.gen.CommitActionPlanDto;
import dev.myriarch.platform.gen.CommitFleetPlanDto;
import dev.myriarch.platform.gen.CommitTitleDto;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What an action on a commit would do in all its fleets, and how the API shows that. Pure.
 *
 * @param git only for an undo
 */
record CommitPlan(
        Verb verb, RequestedCommit request, List<FleetAction> actions, Optional<GitRevert> git) {
    private static final int MAX_REASONS = 5;

    enum Verb implements LowerCaseEnum {
        UNDO("undoing", AuditAction.REVERT_FLEET),
        ACCEPT("accepted", AuditAction.ACCEPT_FAILURE),
        PROMOTE("promoting", AuditAction.SKIP_SOAK);

        private final String result;
        private final AuditAction audited;

        Verb(String result, AuditAction audited) {
            this.result = result;
            this.audited = audited;
        }

        AuditAction audited() {
            return audited;
        }
    }

    /**
     * The changes with downstream fleets first, because a revert in an upstream fleet changes which
     * revision they follow.
     */
    List<FleetAction.Change> changes() {
        List<FleetAction.Change> changes =
                actions.stream()
                        .filter(FleetAction.Change.class::isInstance)
                        .map(FleetAction.Change.class::cast)
                        .toList();
        return changes.stream()
                .sorted(
                        Comparator.comparingInt(
                                each -> LaterStages.of(request.active(), each.fleet()).size()))
                .toList();
    }

    String id() {
        return ActionPlan.idOf(changes().stream().map(FleetAction.Change::id));
    }

    /** Of the fleets whose configuration the action changes. */
    List<ActionPlan> plans() {
        return actions.stream().flatMap(each -> actionPlan(each).stream()).toList();
    }

    String summary() {
        if (!changes().isEmpty()) {
            return sentence(verb.text(), changes().stream().map(FleetAction::fleet).toList());
        }
        return "cannot %s commit %s: %s"
                .formatted(
                        verb.text(),
                        ShortRevision.compact(request.commit().change().sha()),
                        actions.isEmpty()
                                ? "you may change none of its fleets"
                                : actions.stream()
                                        .limit(MAX_REASONS)
                                        .map(FleetAction::summary)
                                        .collect(Collectors.joining("; ")));
    }

    /** Says what was done in these fleets. */
    String result(List<String> done) {
        int failed = changes().size() - done.size();
        return sentence(verb.result, done)
                + (failed == 0 ? "" : "; it failed in " + Plural.of(failed, "fleet"));
    }

    private String sentence(String start, List<String> fleets) {
        FleetCommit commit = request.commit().commit();
        List<FleetCommit> others =
                actions.stream()
                        .filter(each -> fleets.contains(each.fleet()))
                        .flatMap(each -> actionPlan(each).stream())
                        .map(each -> each.target().commits())
                        .flatMap(each -> (verb == Verb.UNDO ? each.loses() : each.gains()).stream())
                        .filter(each -> !each.equals(commit))
                        .distinct()
                        .toList();
        long impossible =
                actions.stream()
                        .filter(each ->
                                each instanceof FleetAction.Skip skip
                                        && skip.reason() != FleetAction.Reason.NONE)
                        .count();
        return "%s %s in %s"
                        .formatted(
                                start,
                                CommitDelta.titles(List.of(commit)),
                                String.join(", ", fleets))
                + (others.isEmpty() ? "" : ", together with " + CommitDelta.titles(others))
                + (impossible == 0 ? "" : "; not possible in " + Plural.of(impossible, "fleet"))
                + (request.otherFleets() == 0 || verb != Verb.UNDO
                        ? ""
                        : "; the commit also changes "
                                + Plural.of(request.otherFleets(), "other fleet"));
    }

    private static Optional<ActionPlan> actionPlan(FleetAction action) {
        return switch (action) {
            case FleetAction.Revert revert -> Optional.of(revert.plan());
            case FleetAction.Promote promote -> Optional.of(promote.plan());
            case FleetAction.Accept _, FleetAction.Skip _ -> Optional.empty();
        };
    }

    CommitActionPlanDto body(ActionPlanBodies plans) {
        CommitChange commit = request.commit().change();
        return CommitActionPlanDto.withCommit(
                        new CommitTitleDto(commit.sha(), commit.subject(), commit.author()))
                .planId(Optional.of(id()).filter(_ -> !changes().isEmpty()))
                .summary(summary())
                .fleets(actions.stream().map(each -> body(each, plans)).toList())
                .otherFleets(request.otherFleets())
                .needsConsent(plans().stream().anyMatch(each -> !each.needingConsent().isEmpty()))
                .gitRevert(git.map(each -> CommitBodies.revert(each, request.caller().fleets())));
    }

    private static CommitFleetPlanDto body(FleetAction action, ActionPlanBodies plans) {
        String method =
                switch (action) {
                    case FleetAction.Revert _ -> "revert";
                    case FleetAction.Accept _ -> "accept";
                    case FleetAction.Promote promote ->
                            promote.choice().isHotfix() ? "hotfix" : "promotion";
                    case FleetAction.Skip skip -> skip.reason().name().toLowerCase(Locale.ROOT);
                };
        return CommitFleetPlanDto.withFleet(action.fleet())
                .method(method)
                .summary(action.summary())
                .plan(actionPlan(action).map(each -> plans.plan(each, "", "")))
                .rollbackRolloutId(
                        action instanceof FleetAction.Revert revert
                                ? revert.rollback().map(RolloutId::uuid)
                                : Optional.empty())
                .failures(
                        action instanceof FleetAction.Accept accept ? accept.failures() : List.of())
                .laterFleets(
                        action instanceof FleetAction.Accept accept
                                ? accept.laterFleets()
                                : List.of());
    }
}
