package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.recovery.plan.ActionPlan;
import dev.myriarch.delivery.recovery.plan.ActionTarget;
import dev.myriarch.delivery.recovery.plan.CommitDelta;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.api.MaskingBodies;
import dev.myriarch.delivery.rollout.api.RolloutChanges;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.gen.ActionPlanCommitDto;
import dev.myriarch.platform.gen.ActionPlanDto;
import java.util.List;
import java.util.Optional;

/**
 * Action plans as the API shows them. They list only commits that change the fleet, which every
 * user of the fleet may see. Thread-safe.
 */
public record ActionPlanBodies(RenderedConfigs rendered, SecretRedactor redactor) {
    private static final int MAX_CHANGES = 10;

    /**
     * @param id empty if the action takes none
     * @param refusal empty for none
     */
    ActionPlanDto plan(ActionPlan plan, String id, String refusal) {
        ActionTarget target = plan.target();
        CommitDelta commits = target.commits();
        FleetDiff diff = target.diff();
        return ActionPlanDto.withFleet(target.fleet())
                .planId(Optional.of(id).filter(_ -> !id.isEmpty() && refusal.isEmpty()))
                .summary(refusal.isEmpty() ? plan.summary() : refusal)
                .refusal(Optional.of(refusal).filter(each -> !each.isEmpty()))
                .to(target.revision())
                .toLabel(plan.label())
                .loses(commits(commits.loses(), commits))
                .gains(commits(commits.gains(), commits))
                .commitsKnown(commits.isKnown())
                .agents(diff.agents())
                .changed(diff.changed())
                .changes(
                        new RolloutChanges(diff.configs(rendered), redactor)
                                .compare(
                                        RolloutKind.CONFIG,
                                        diff.changes().stream().limit(MAX_CHANGES).toList()))
                .delays(plan.delays())
                .warnings(plan.warnings())
                .lostMasks(plan.lostMasks())
                .lostRequired(plan.lostRequired())
                .masking(Optional.of(MaskingBodies.changes(plan.masking())));
    }

    private static List<ActionPlanCommitDto> commits(List<FleetCommit> commits, CommitDelta delta) {
        return commits.stream()
                .map(each ->
                        new ActionPlanCommitDto(
                                each.sha(),
                                each.subject(),
                                each.author(),
                                delta.restored().contains(each)))
                .toList();
    }
}
