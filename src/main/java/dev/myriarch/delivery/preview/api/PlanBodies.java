package dev.myriarch.delivery.preview.api;

import dev.myriarch.delivery.preview.HostVersionChange;
import dev.myriarch.delivery.preview.PipelineChanges;
import dev.myriarch.delivery.preview.PlannedConfigs;
import dev.myriarch.delivery.preview.PlannedDeclarations;
import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.preview.Preview.FleetChange;
import dev.myriarch.delivery.preview.Preview.Loss;
import dev.myriarch.delivery.preview.Preview.PlannedRollout;
import dev.myriarch.delivery.preview.RestartCosts;
import dev.myriarch.delivery.preview.RolloutNotice;
import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.RefChange;
import dev.myriarch.delivery.rollout.api.MaskingBodies;
import dev.myriarch.delivery.rollout.api.RolloutBodies;
import dev.myriarch.delivery.rollout.api.RolloutChanges;
import dev.myriarch.delivery.rollout.expectation.DeclarationPlanner;
import dev.myriarch.fleet.assignment.AssignmentDryRun;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.PinJudge;
import dev.myriarch.fleet.assignment.RenderedConfigs;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.gitops.api.GitopsBodies;
import dev.myriarch.fleet.gitops.api.MoveBodies;
import dev.myriarch.fleet.gitops.model.InventoryCoverage;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.platform.gen.GitOpsPlanDeclarationDto;
import dev.myriarch.platform.gen.GitOpsPlanDto;
import dev.myriarch.platform.gen.GitOpsPlanFleetDto;
import dev.myriarch.platform.gen.GitOpsPlanHostVersionDto;
import dev.myriarch.platform.gen.GitOpsPlanLossDto;
import dev.myriarch.platform.gen.GitOpsPlanMissingFactorDto;
import dev.myriarch.platform.gen.GitOpsPlanPinDto;
import dev.myriarch.platform.gen.GitOpsPlanPipelineChangeDto;
import dev.myriarch.platform.gen.GitOpsPlanPipelinesDto;
import dev.myriarch.platform.gen.GitOpsPlanRestartCostDto;
import dev.myriarch.platform.gen.GitOpsPlanRestartDto;
import dev.myriarch.platform.gen.GitOpsPlanRolloutDto;
import dev.myriarch.platform.gen.GitOpsPlanRolloutNoticeDto;
import dev.myriarch.platform.gen.GitOpsPlanStageDto;
import dev.myriarch.platform.gen.GitOpsPlanVersionDto;
import dev.myriarch.platform.gen.GitOpsPlanWaveDto;
import dev.myriarch.platform.gen.NewReferenceDto;
import dev.myriarch.platform.gen.RolloutChangeDto;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;

/**
 * Turns plans into bodies of the API. Thread-safe.
 *
 * @param rendered configurations that agents have now
 * @param hostSecrets whether a fleet gets the host secret of a name
 * @param labels what the status of a fleet calls a revision
 */
public record PlanBodies(
        RenderedConfigs rendered,
        SecretRedactor redactor,
        BiPredicate<String, String> hostSecrets,
        BinaryOperator<String> labels) {
    /**
     * Per fleet. A template that renders differently on every host would give one change per host.
     */
    private static final int MOST_CHANGES = 10;

    private static final int MAX_NEAR_MISSES = 20;

    /** Entries for hosts that have not enrolled yet are normal, and every plan repeats them. */
    private static final int MAX_UNMATCHED = 5;

    public PlanBodies {
        // The caller writes one side of each comparison, and could fill it with guesses.
        redactor = redactor.withoutKey();
    }

    /**
     * @param preview empty for a revision that is not valid
     */
    GitOpsPlanDto plan(
            String revision,
            Optional<String> base,
            List<Issue> issues,
            Optional<Preview> preview,
            PlannedDeclarations declarations) {
        return GitOpsPlanDto.withRevision(revision)
                .base(base)
                .valid(preview.isPresent())
                .issues(
                        preview
                                .map(each ->
                                        withComponents(
                                                withInventory(issues, each.inventory()), each))
                                .orElse(issues)
                                .stream()
                                .map(GitopsBodies::issue)
                                .toList())
                .confirmation(preview.flatMap(Preview::confirmation))
                .removed(preview.map(Preview::removed).orElse(List.of()))
                .agents(preview.map(Preview::agents).orElse(0))
                .changed(
                        preview.stream()
                                .flatMap(each -> each.fleets().stream())
                                .mapToInt(FleetChange::changed)
                                .sum())
                .losses(
                        preview.map(Preview::losses).orElse(List.of()).stream()
                                .map(PlanBodies::loss)
                                .toList())
                .moves(
                        preview.flatMap(
                                each -> MoveBodies.moves(each.moves(), FleetScope.EVERYTHING)))
                .moveApprovals(
                        preview.flatMap(
                                each -> MoveBodies.approvals(each.moves(), FleetScope.EVERYTHING)))
                .fleets(preview.map(this::fleets).orElse(List.of()))
                .stages(preview.filter(each -> !each.stages().isEmpty()).map(this::stages))
                .pins(preview.map(Preview::pins).orElse(List.of()).stream().map(this::pin).toList())
                .hostVersions(
                        preview.map(Preview::hostVersions)
                                .filter(changes -> !changes.isEmpty())
                                .map(changes ->
                                        changes.stream().map(PlanBodies::hostVersion).toList()))
                .missingDeclarations(
                        Optional.of(
                                        declarations.drafts().stream()
                                                .map(each ->
                                                        new GitOpsPlanDeclarationDto(
                                                                each.path(),
                                                                each.fleets(),
                                                                each.yaml()))
                                                .toList())
                                .filter(all -> !all.isEmpty()))
                .missingFactors(
                        Optional.of(
                                        declarations.missingFactors().stream()
                                                .map(PlanBodies::missingFactor)
                                                .toList())
                                .filter(all -> !all.isEmpty()))
                .rolloutNotices(
                        preview.map(Preview::notices)
                                .filter(all -> !all.isEmpty())
                                .map(all -> all.stream().map(PlanBodies::notice).toList()));
    }

    private static GitOpsPlanRolloutNoticeDto notice(RolloutNotice notice) {
        return new GitOpsPlanRolloutNoticeDto(
                notice.kind().name().toLowerCase(Locale.ROOT),
                notice.fleet(),
                notice.rollout().uuid(),
                notice.text());
    }

    private static GitOpsPlanMissingFactorDto missingFactor(DeclarationPlanner.Subject subject) {
        ComponentRef component = subject.key().component();
        return new GitOpsPlanMissingFactorDto(
                subject.fleet(),
                component.kind().text(),
                component.id(),
                subject.key().signal().text());
    }

    private static GitOpsPlanHostVersionDto hostVersion(HostVersionChange change) {
        return new GitOpsPlanHostVersionDto(
                change.fleet(),
                change.program().text(),
                change.from().map(Object::toString),
                change.to().toString());
    }

    /** As warnings: the server accepts the revision, and pauses the version rollout. */
    private static List<Issue> withComponents(List<Issue> issues, Preview preview) {
        List<Issue> all = new ArrayList<>(issues);
        for (Issue issue : preview.components()) {
            all.add(issue.isError() ? issue.with(Issue.Severity.WARNING) : issue);
        }
        return all;
    }

    /** A near miss of a real agent replaces that of a sample agent for the same entry. */
    private static List<Issue> withInventory(List<Issue> issues, InventoryCoverage inventory) {
        List<Issue> nearMisses = inventory.nearMisses().warnings(MAX_NEAR_MISSES);
        List<Issue> all = new ArrayList<>(issues);
        all.removeIf(issue ->
                issue.is(IssueCode.INVENTORY_NEAR_MISS)
                        && inventory.nearMisses().examples().stream()
                                .anyMatch(each ->
                                        each.object().equals(issue.object())
                                                && each.path().equals(issue.path())));
        all.addAll(nearMisses);
        all.addAll(inventory.unmatched().warnings(MAX_UNMATCHED));
        return all;
    }

    private List<GitOpsPlanStageDto> stages(Preview preview) {
        return preview.stages().stream().map(PlanBodies::stage).toList();
    }

    private static GitOpsPlanStageDto stage(PromotionOrder.Step step) {
        return GitOpsPlanStageDto.withStage(step.stage())
                .fleet(step.fleet())
                .after(step.after())
                .soak(step.soak().map(GoDuration::format))
                .withoutAgents(
                        Optional.of(step.withoutAgents()).filter(fleets -> !fleets.isEmpty()))
                .behind(step.waits().behind())
                .behindCommit(step.waits().behindCommit())
                .held(step.waits().held());
    }

    private GitOpsPlanPinDto pin(AssignmentDryRun.PinOutcome outcome) {
        Pin pin = outcome.pin();
        Optional<String> label = Optional.of(labels.apply(pin.fleet(), pin.revision()));
        Optional<String> undone = pin.request().undoneCommit();
        return switch (outcome.verdict()) {
            case PinJudge.Verdict.Ends _ ->
                    GitOpsPlanPinDto.withFleet(pin.fleet())
                            .revision(pin.revision())
                            .label(label)
                            .ends(true)
                            .remaining(List.of())
                            .waitingAgents(Optional.empty())
                            .appliesAgain(Optional.empty())
                            .undoneCommit(undone);
            case PinJudge.Verdict.Stays(List<String> remaining) ->
                    GitOpsPlanPinDto.withFleet(pin.fleet())
                            .revision(pin.revision())
                            .label(label)
                            .ends(false)
                            .remaining(remaining)
                            .waitingAgents(
                                    Optional.of(outcome.waiting().size())
                                            .filter(agents -> agents > 0))
                            .appliesAgain(Optional.of(true).filter(_ -> outcome.isRestored()))
                            .undoneCommit(undone);
        };
    }

    private static GitOpsPlanLossDto loss(Loss loss) {
        return new GitOpsPlanLossDto(
                loss.kind().name().toLowerCase(Locale.ROOT),
                loss.fleet(),
                loss.reason(),
                loss.agents(),
                loss.examples());
    }

    /** All comparisons together have one bound. */
    private List<GitOpsPlanFleetDto> fleets(Preview preview) {
        List<RefChange> shown =
                preview.fleets().stream()
                        .flatMap(fleet -> fleet.changes().stream().limit(MOST_CHANGES))
                        .toList();
        List<RolloutChangeDto> compared =
                new RolloutChanges(
                                new PlannedConfigs(preview.texts(), preview.steps(), rendered),
                                redactor)
                        .compare(RolloutKind.CONFIG, shown);
        List<GitOpsPlanFleetDto> bodies = new ArrayList<>();
        int from = 0;
        for (FleetChange fleet : preview.fleets()) {
            int to = from + Math.min(MOST_CHANGES, fleet.changes().size());
            bodies.add(fleet(fleet, compared.subList(from, to)));
            from = to;
        }
        return bodies;
    }

    private NewReferenceDto reference(String fleet, NewReference needed) {
        return new NewReferenceDto(
                needed.reference(),
                needed.agents(),
                HostSecretNames.nameIn(needed.reference())
                        .map(name -> hostSecrets.test(fleet, name) ? "granted" : "not_granted"));
    }

    private GitOpsPlanFleetDto fleet(FleetChange fleet, List<RolloutChangeDto> changes) {
        return GitOpsPlanFleetDto.withName(fleet.name())
                .agents(fleet.agents())
                .changed(fleet.changed())
                .atOnce(fleet.atOnce())
                .distinctChanges(fleet.changes().size())
                .changes(changes)
                .newReferences(
                        fleet.newReferences().stream()
                                .map(each -> reference(fleet.name(), each))
                                .toList())
                .rollout(fleet.rollout().map(PlanBodies::rollout))
                .version(
                        fleet.version()
                                .map(version ->
                                        new GitOpsPlanVersionDto(
                                                version.to(),
                                                version.agents(),
                                                version.executor())))
                .restart(Optional.of(restart(fleet.restart())))
                .pipelines(Optional.of(pipelines(fleet.pipelines())));
    }

    private static GitOpsPlanPipelinesDto pipelines(PipelineChanges pipelines) {
        return new GitOpsPlanPipelinesDto(
                pipelines.changes().stream()
                        .map(each ->
                                new GitOpsPlanPipelineChangeDto(
                                        each.change().kind().text(),
                                        each.change().component().id(),
                                        each.change().text(),
                                        each.agents()))
                        .toList(),
                pipelines.omitted(),
                pipelines.unchecked(),
                Optional.of(MaskingBodies.changes(pipelines.masking()))
                        .filter(each -> !each.isEmpty()));
    }

    private static GitOpsPlanRestartDto restart(RestartCosts restart) {
        return new GitOpsPlanRestartDto(
                restart.agents(),
                restart.checked(),
                restart.costs().stream()
                        .map(each ->
                                new GitOpsPlanRestartCostDto(
                                        each.cost().kind().text(),
                                        each.cost().component(),
                                        each.cost().message(),
                                        each.agents()))
                        .toList(),
                Optional.of(restart.omitted()).filter(count -> count > 0));
    }

    private static GitOpsPlanRolloutDto rollout(PlannedRollout rollout) {
        return new GitOpsPlanRolloutDto(
                rollout.policy(),
                rollout.waves().stream()
                        .map(wave ->
                                new GitOpsPlanWaveDto(
                                        wave.name(),
                                        wave.agents(),
                                        wave.offline(),
                                        wave.requireApproval()))
                        .toList(),
                rollout.estimate().map(RolloutBodies::estimate),
                rollout.underWay().filter(_ -> rollout.replaces()).map(RolloutId::uuid),
                rollout.underWay().filter(_ -> !rollout.replaces()).map(RolloutId::uuid));
    }
}
