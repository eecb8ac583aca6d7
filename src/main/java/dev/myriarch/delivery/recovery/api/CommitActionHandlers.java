package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.preview.RenderLimiter;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.recovery.api.CommitPlan.Verb;
import dev.myriarch.delivery.recovery.commit.AppliedCommit;
import dev.myriarch.delivery.recovery.commit.CommitPromotion;
import dev.myriarch.delivery.recovery.commit.CommitUndo;
import dev.myriarch.delivery.recovery.commit.FleetAction;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.api.CommitLookup;
import dev.myriarch.delivery.rollout.api.RolloutHandlers;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.CommitActionPlanDto;
import dev.myriarch.platform.gen.CommitActionRequestDto;
import dev.myriarch.platform.gen.CommitActionResultDto;
import dev.myriarch.platform.gen.CommitFleetResultDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Undoes, accepts or promotes a commit. The preview and the action compute the same plan.
 * Thread-safe.
 */
public record CommitActionHandlers(
        ActiveSnapshot snapshot,
        CommitLookup commits,
        CommitUndo undo,
        CommitPromotion promotion,
        CommitActionRunner runner,
        ActionPlanBodies bodies,
        RenderLimiter renderings) {
    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.GET_COMMIT_UNDO_PLAN,
                request -> show(Verb.UNDO, request),
                Operation.GET_COMMIT_ACCEPT_PLAN,
                request -> show(Verb.ACCEPT, request),
                Operation.GET_COMMIT_PROMOTE_PLAN,
                request -> show(Verb.PROMOTE, request),
                Operation.UNDO_COMMIT,
                request -> act(Verb.UNDO, request),
                Operation.ACCEPT_COMMIT,
                request -> act(Verb.ACCEPT, request),
                Operation.PROMOTE_COMMIT,
                request -> act(Verb.PROMOTE, request));
    }

    private ApiResponse show(Verb verb, ApiRequest request) {
        Query query = request.required(Query.class);
        boolean isExpedited =
                verb == Verb.UNDO && query.text("expedite").equals(Optional.of("true"));
        return ApiResponse.json(
                plan(verb, request, query.texts("fleet"), isExpedited).body(bodies).toValue());
    }

    private CommitPlan plan(
            Verb verb, ApiRequest request, List<String> named, boolean isExpedited) {
        RequestedCommit found = RequestedCommit.of(snapshot, commits, request, named);
        if (verb == Verb.PROMOTE && named.isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "name each fleet that gets the commit without its soak");
        }
        return new CommitPlan(
                verb,
                found,
                found.plan(
                        renderings.acrossFleets(
                                fleet -> planFleet(verb, found, fleet, isExpedited))),
                verb == Verb.UNDO ? undo.inGit(found.active(), found.commit()) : Optional.empty());
    }

    private FleetAction planFleet(
            Verb verb, RequestedCommit found, String fleet, boolean isExpedited) {
        Snapshot active = found.active();
        AppliedCommit commit = found.commit();
        Function<PromotionChoice, Optional<String>> refusals =
                choice -> runner.promotions().bodies().refusal(choice, found.in(fleet).refusals());
        return switch (verb) {
            case UNDO ->
                    renderings.takeShare(
                            found.fleets().size(),
                            isOver -> undo.plan(active, commit, fleet, isExpedited, isOver));
            case ACCEPT -> runner.acceptance().plan(active, commit, fleet, found.caller().fleets());
            case PROMOTE ->
                    renderings.take(
                            isOver -> promotion.plan(active, commit, fleet, refusals, isOver));
        };
    }

    private ApiResponse act(Verb verb, ApiRequest request) throws IOException {
        Principal caller = request.required(Principal.class);
        CommitActionRequestDto body = CommitActionRequestDto.read(request.json());
        // An empty selection must not mean every fleet.
        if (body.fleets().filter(List::isEmpty).isPresent()) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST,
                    "fleets is empty; name at least one, or leave the field out");
        }
        List<String> named = body.fleets().orElse(List.of());
        named.forEach(caller.fleets()::requireChange);
        boolean isExpedited = ActionChecks.expedite(caller, body.expedite().orElse(false));
        if (isExpedited && verb != Verb.UNDO) {
            throw new MyriarchException(ErrorCode.BAD_REQUEST, "only an undo can be expedited");
        }
        String reason = ActionChecks.reason(body.reason());
        CommitPlan plan = plan(verb, request, named, isExpedited);
        require(plan, body);
        new ActionConsents(runner.context(), plan.request().active(), caller)
                .take(
                        plan.plans(),
                        verb == Verb.UNDO ? RolloutPurpose.REVERT : RolloutPurpose.CHANGE,
                        body.allowUnmasked().orElse(false));
        CommitActionPlanDto shown = plan.body(bodies);
        List<CommitFleetResultDto> results =
                runner.run(plan, RolloutHandlers.person(request), reason, isExpedited);
        List<String> done =
                results.stream()
                        .filter(CommitFleetResultDto::done)
                        .map(CommitFleetResultDto::fleet)
                        .toList();
        return ApiResponse.json(
                new CommitActionResultDto(plan.result(done), shown, results).toValue());
    }

    /** Checks the whole plan before the first fleet changes. */
    private static void require(CommitPlan plan, CommitActionRequestDto body) {
        if (plan.actions().isEmpty()) {
            throw plan.request().caller().fleets().refusal("the fleets of this commit");
        }
        if (plan.changes().isEmpty()) {
            throw new MyriarchException(ErrorCode.PRECONDITION_FAILED, plan.summary());
        }
        ActionChecks.requireShown(body.planId().orElse(""), plan.id());
    }
}
