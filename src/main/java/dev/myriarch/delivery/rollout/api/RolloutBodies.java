package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.NewReference;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFailures;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.backlog.QueueContent;
import dev.myriarch.delivery.rollout.backlog.UncheckedQueues;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.SelectorJson;
import dev.myriarch.delivery.rollout.policy.Threshold;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.gen.ChangedHostsDto;
import dev.myriarch.platform.gen.DroppedByRestartsDto;
import dev.myriarch.platform.gen.DroppedQueueDto;
import dev.myriarch.platform.gen.NewReferenceDto;
import dev.myriarch.platform.gen.RolledBackHostsDto;
import dev.myriarch.platform.gen.RolloutActionDto;
import dev.myriarch.platform.gen.RolloutCommitDto;
import dev.myriarch.platform.gen.RolloutCountsDto;
import dev.myriarch.platform.gen.RolloutDto;
import dev.myriarch.platform.gen.RolloutEstimateDto;
import dev.myriarch.platform.gen.RolloutFailuresDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.RolloutThresholdDto;
import dev.myriarch.platform.gen.RolloutWaveDto;
import dev.myriarch.platform.gen.WaitingDto;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Rollouts and their waves as the API shows them. */
public final class RolloutBodies {
    /** Every action of an operator needs it. */
    private static final String PERMISSION = "rollouts:operate";

    private RolloutBodies() {}

    static RolloutSummaryDto summary(
            RolloutView view,
            RolloutWaiting waiting,
            RolloutFailures failures,
            CommitLookup.Title title) {
        Rollout rollout = view.rollout();
        Rollout.Change change = rollout.change();
        Rollout.Request request = rollout.request();
        Rollout.State state = rollout.state();
        return RolloutSummaryDto.withId(rollout.id().uuid())
                .kind(change.kind().released().text())
                .hostPackage(hostPackage(rollout))
                .description(present(VersionNotes.of(rollout).description()))
                .fleetName(change.fleet())
                .policyName(view.policy().source().name())
                .status(state.status().text())
                .statusReason(present(state.reason()))
                .failures(failures(failures))
                .fromRef(present(change.from()))
                .toRef(change.to())
                .toDistribution(VersionRef.parse(VersionNotes.target(rollout)).distribution())
                .gitCommit(commit(rollout))
                .causedBy(title.commit())
                .commits(title.commits())
                .currentWave(state.currentWave())
                .waveCount(rollout.waves().size())
                .counts(counts(rollout.counts()))
                .createdBy(request.createdBy())
                .origin(request.origin().text())
                .purpose(purpose(rollout))
                .expedited(Optional.of(true).filter(_ -> RolloutFlag.EXPEDITED.isOn(rollout)))
                .catchUp(Optional.of(true).filter(_ -> RolloutFlag.CATCH_UP.isOn(rollout)))
                .requestReason(present(request.reason()))
                .createdAt(request.createdAt())
                .startedAt(state.startedAt())
                .updatedAt(state.updatedAt())
                .finishedAt(state.finishedAt())
                .waiting(waiting.rollout().map(RolloutBodies::waiting))
                .regression(
                        rollout.analysis()
                                .flatMap(each -> each.regressions().stream().findFirst())
                                .map(FindingTexts::withHosts));
    }

    /**
     * The agents that keep a stopped or failed change, the failed ones that no longer do, and those
     * whose restart dropped data or may have.
     */
    record Hosts(
            Optional<RolloutStore.ChangedHosts> stillChanged,
            Optional<RolloutStore.ChangedHosts> rolledBack,
            Optional<RolloutStore.DroppedData> dropped,
            Optional<UncheckedQueues> unchecked) {}

    /**
     * @param names of principals by their references
     */
    static RolloutDto rollout(
            RolloutView view,
            RolloutWaiting waiting,
            RolloutHandlers.Advice advice,
            RolloutFailures failures,
            Hosts hosts,
            Optional<Estimate> estimate,
            CommitLookup.Cause cause,
            List<Declaration> declarations,
            Person person,
            Predicate<String> seesFleet,
            Map<String, String> names,
            Instant now) {
        Rollout rollout = view.rollout();
        Rollout.Change change = rollout.change();
        Rollout.Request request = rollout.request();
        Rollout.State state = rollout.state();
        return RolloutDto.withId(rollout.id().uuid())
                .kind(change.kind().released().text())
                .hostPackage(hostPackage(rollout))
                .description(present(VersionNotes.of(rollout).description()))
                .fleetName(change.fleet())
                .policyName(view.policy().source().name())
                .policy(PolicyJson.write(view.policy()))
                .status(state.status().text())
                .statusReason(present(state.reason()))
                .failures(failures(failures))
                .fromRef(present(change.from()))
                .toRef(change.to())
                .toDistribution(VersionRef.parse(VersionNotes.target(rollout)).distribution())
                .gitCommit(commit(rollout))
                .causedBy(cause.title().commit())
                .commits(cause.title().commits())
                .gitRevert(cause.revert())
                .holds(advice.holds())
                .warnings(Optional.of(cause.warnings()).filter(warnings -> !warnings.isEmpty()))
                .executor(executor(rollout))
                .currentWave(state.currentWave())
                .waves(waves(view, waiting, names, now))
                .counts(counts(rollout.counts()))
                .createdBy(request.createdBy())
                .createdByName(Optional.ofNullable(names.get(request.createdBy())))
                .origin(request.origin().text())
                .purpose(purpose(rollout))
                .expedited(Optional.of(true).filter(_ -> RolloutFlag.EXPEDITED.isOn(rollout)))
                .catchUp(Optional.of(true).filter(_ -> RolloutFlag.CATCH_UP.isOn(rollout)))
                .requestReason(present(request.reason()))
                .createdAt(request.createdAt())
                .startedAt(state.startedAt())
                .updatedAt(state.updatedAt())
                .finishedAt(state.finishedAt())
                .previousRevision(RolloutPurpose.previousRevision(rollout))
                .newReferences(
                        Optional.of(references(rollout.notes().plan().newReferences()))
                                .filter(all -> !all.isEmpty()))
                .commit(commit(rollout).map(RolloutCommitDto::new))
                .waiting(waiting.rollout().map(RolloutBodies::waiting))
                .estimate(estimate.map(RolloutBodies::estimate))
                .actions(
                        ActionRules.actions(view, person).stream()
                                .map(RolloutBodies::action)
                                .toList())
                .analysis(
                        AnalysisBodies.of(
                                rollout,
                                view.policy(),
                                hosts.unchecked().stream().map(UncheckedQueues::text).toList(),
                                names,
                                seesFleet))
                .stillChanged(
                        hosts.stillChanged()
                                .map(each ->
                                        new ChangedHostsDto(
                                                each.agents(), each.hosts(), each.failed())))
                .rolledBackAfterFailure(
                        hosts.rolledBack()
                                .map(each -> new RolledBackHostsDto(each.agents(), each.hosts())))
                .droppedByRestarts(hosts.dropped().map(RolloutBodies::dropped))
                .dataFlowNotChecked(
                        Optional.of(UncheckedQueues.WITHOUT_TELEMETRY_TEXT)
                                .filter(_ ->
                                        DataFlowNotes.interval(rollout).isEmpty()
                                                && change.kind() != RolloutKind.UPDATER))
                .volume(DataFlowBodies.volume(rollout))
                .declarations(DataFlowBodies.declarations(declarations))
                .next(advice.next());
    }

    static Optional<String> hostPackage(Rollout rollout) {
        return rollout.change().kind().hostPackage().map(HostPackage::text);
    }

    private static Optional<String> executor(Rollout rollout) {
        return switch (rollout.change().kind()) {
            case CONFIG -> Optional.empty();
            case VERSION -> present(VersionNotes.of(rollout).executor());
            case SUPERVISOR, UPDATER, CONNECTION, SECRETS -> Optional.of("updater");
        };
    }

    private static DroppedByRestartsDto dropped(RolloutStore.DroppedData data) {
        return new DroppedByRestartsDto(
                data.agents(),
                data.hosts(),
                QueueContent.text(data.queues()),
                data.queues().stream()
                        .map(each ->
                                DroppedQueueDto.withExporter(each.exporter())
                                        .signal(each.signal())
                                        .amount(each.amount())
                                        .unit(each.unit().text())
                                        .stored(each.isStored())
                                        .upperBound(Optional.of(each.isUpperBound())))
                        .toList());
    }

    public static RolloutEstimateDto estimate(Estimate estimate) {
        return new RolloutEstimateDto(
                estimate.earliestEnd(), estimate.latestEnd(), estimate.because());
    }

    private static Optional<String> purpose(Rollout rollout) {
        return Optional.of(rollout.purpose())
                .filter(each -> each != RolloutPurpose.CHANGE)
                .map(RolloutPurpose::text);
    }

    private static List<NewReferenceDto> references(List<NewReference> references) {
        return references.stream()
                .map(each -> new NewReferenceDto(each.reference(), each.agents(), Optional.empty()))
                .toList();
    }

    /** The revision that asked for it. */
    static Optional<String> commit(Rollout rollout) {
        return switch (rollout.change().kind()) {
            case CONFIG -> Optional.of(rollout.change().to());
            case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                    present(VersionNotes.of(rollout).commit());
        };
    }

    /** References of all people that the rollout names. */
    static Set<String> references(Rollout rollout) {
        Set<String> references = new HashSet<>();
        references.add(rollout.request().createdBy());
        rollout.waves().stream()
                .flatMap(wave -> wave.approval().stream())
                .forEach(approval -> references.add(approval.by()));
        DataFlowNotes.findings(rollout).stream()
                .flatMap(finding -> finding.acceptance().stream())
                .forEach(acceptance -> references.add(acceptance.by()));
        return references;
    }

    private static List<RolloutWaveDto> waves(
            RolloutView view, RolloutWaiting waiting, Map<String, String> names, Instant now) {
        List<RolloutWaveDto> waves = new ArrayList<>();
        for (int index = 0; index < view.rollout().waves().size(); index++) {
            waves.add(wave(view, index, waiting.waves().get(index), names, now));
        }
        return waves;
    }

    private static RolloutWaveDto wave(
            RolloutView view,
            int index,
            Optional<Waiting> waiting,
            Map<String, String> names,
            Instant now) {
        Rollout.Wave wave = view.rollout().waves().get(index);
        RolloutPolicy.Wave declared = view.policy().waves().get(index);
        return RolloutWaveDto.withIndex(index)
                .name(wave.name())
                .selector(declared.selector().map(SelectorJson::write))
                .percent(declared.percent())
                .count(declared.count())
                .requireApproval(wave.requireApproval())
                .status(wave.status().text())
                .approvedBy(wave.approval().map(Rollout.Approval::by))
                .approvedByName(wave.approval().map(Rollout.Approval::by).map(names::get))
                .approvedAt(wave.approval().map(Rollout.Approval::at))
                .startedAt(wave.startedAt())
                .finishedAt(wave.finishedAt())
                .counts(counts(wave.counts()))
                .threshold(
                        new RolloutThresholdDto(
                                wave.newFailures(),
                                Threshold.allowed(
                                        view.policy().failureThreshold(),
                                        wave.counts().eligible())))
                .waiting(waiting.map(RolloutBodies::waiting))
                .checks(CheckBodies.of(view.rollout(), wave, declared.checks(), Optional.of(now)))
                .dataFlow(DataFlowBodies.of(view.rollout(), view.policy(), wave));
    }

    private static RolloutCountsDto counts(TargetCounts counts) {
        return RolloutCountsDto.withTotal(counts.total())
                .pending(counts.of(TargetStatus.PENDING))
                .waitingWindow(counts.of(TargetStatus.WAITING_WINDOW))
                .inProgress(counts.inProgress())
                .verifying(counts.of(TargetStatus.VERIFYING))
                .succeeded(counts.of(TargetStatus.SUCCEEDED))
                .failed(counts.of(TargetStatus.FAILED))
                .skipped(counts.of(TargetStatus.SKIPPED))
                .unhealthyBefore(Optional.of(counts.unhealthyBefore()).filter(agents -> agents > 0))
                .cancelled(counts.of(TargetStatus.CANCELLED))
                .rolledBack(counts.of(TargetStatus.ROLLED_BACK));
    }

    private static Optional<RolloutFailuresDto> failures(RolloutFailures failures) {
        return failures.mostCommonError()
                .map(error -> new RolloutFailuresDto(failures.agents(), error));
    }

    static WaitingDto waiting(Waiting waiting) {
        return new WaitingDto(
                waiting.code().text(),
                waiting.text(),
                waiting.since(),
                waiting.until(),
                waiting.next());
    }

    private static RolloutActionDto action(ActionRules.Allowed allowed) {
        return new RolloutActionDto(
                allowed.action().text(),
                allowed.isAllowed(),
                allowed.refusal(),
                allowed.needsReason(),
                PERMISSION);
    }

    /** A text that is empty when there is nothing to say. */
    static Optional<String> present(String text) {
        return Optional.of(text).filter(each -> !each.isEmpty());
    }
}
