package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.recovery.plan.PromotionPlan;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.ActionPlanDto;
import dev.myriarch.platform.gen.CommitTitleDto;
import dev.myriarch.platform.gen.PromotionPlanDto;
import dev.myriarch.platform.gen.PromotionPlanRevisionDto;
import dev.myriarch.platform.gen.PromotionPlanVersionDto;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Promotion plans as the API shows them. They list only commits that change the fleet, which every
 * user of the fleet may see. Thread-safe.
 */
public record PromotionPlanBodies(
        CommitHistory commits, RevisionLabels labels, ActionPlanBodies actions) {
    PromotionPlanDto plan(PromotionPlan plan, PromotionRefusals refusals) {
        PromotionChoice choice = plan.choice();
        UnaryOperator<String> labelled = labels.inTexts(choice.promotion().fleet());
        Optional<String> refusal = refusal(choice, refusals);
        Optional<String> to =
                choice.target().filter(_ -> refusal.isEmpty()).map(PromotedRevision::revision);
        Optional<ActionPlanDto> action =
                plan.action().map(each -> actions.plan(each, choice.id(), refusal.orElse("")));
        return PromotionPlanDto.withFleet(choice.promotion().fleet())
                .planId(Optional.of(choice.id()).filter(_ -> refusal.isEmpty()))
                .revision(choice.revision())
                .hotfix(choice.isHotfix())
                .from(choice.promotion().revision())
                .to(to)
                .toLabel(to.map(each -> labels.label(choice.promotion().fleet(), each)))
                .refusal(refusal)
                .revisions(revisions(choice, refusals.caller().fleets(), labelled))
                .staysWaiting(choice.staysWaiting())
                .agents(action.map(ActionPlanDto::agents).orElse(0))
                .changed(action.map(ActionPlanDto::changed).orElse(0))
                .changes(action.map(ActionPlanDto::changes).orElse(List.of()))
                .versions(
                        plan.versions().stream()
                                .map(each ->
                                        new PromotionPlanVersionDto(
                                                each.program().name().toLowerCase(Locale.ROOT),
                                                each.from(),
                                                each.to()))
                                .toList())
                .policyName(refusals.fleet().updates().configPolicy())
                .warnings(action.map(ActionPlanDto::warnings).orElse(List.of()))
                .plan(action);
    }

    Optional<String> refusal(PromotionChoice choice, PromotionRefusals refusals) {
        return refusals.of(choice).map(text -> labels.inTexts(refusals.fleet().name()).apply(text));
    }

    private List<PromotionPlanRevisionDto> revisions(
            PromotionChoice choice, FleetScope scope, UnaryOperator<String> labelled) {
        CommitLog log =
                commits.log(
                        choice.carried().stream()
                                .flatMap(each -> Stream.of(each.parent(), each.stage().revision()))
                                .toList());
        return choice.carried().stream()
                .map(each ->
                        new PromotionPlanRevisionDto(
                                each.stage().revision(),
                                each.stage().state().text(),
                                each.hasFailed(),
                                labelled.apply(each.stage().message(scope)),
                                log
                                        .between(
                                                choice.promotion().fleet(),
                                                each.parent(),
                                                each.stage().revision())
                                        .reversed()
                                        .stream()
                                        .map(commit ->
                                                new CommitTitleDto(
                                                        commit.sha(),
                                                        commit.subject(),
                                                        commit.author()))
                                        .toList()))
                .toList();
    }
}
