package dev.myriarch.delivery.rollout.api;

import static dev.myriarch.delivery.rollout.api.RolloutBodies.present;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.FlowFinding.Outcome;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.Declaration;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.output.ByteRates;
import dev.myriarch.platform.gen.DataFlowComparisonDto;
import dev.myriarch.platform.gen.DataFlowFiguresDto;
import dev.myriarch.platform.gen.DataFlowFindingDto;
import dev.myriarch.platform.gen.DataFlowVolumeDto;
import dev.myriarch.platform.gen.RolloutDeclarationDto;
import dev.myriarch.platform.gen.RolloutVolumeDto;
import dev.myriarch.platform.gen.WaveDataFlowDto;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A wave's data flow check in the API and the evidence. Nothing depends on the current time. */
final class DataFlowBodies {
    private DataFlowBodies() {}

    private record State(String name, String text) {}

    /** Empty for a rollout or a wave without the check. */
    static Optional<WaveDataFlowDto> of(Rollout rollout, PolicySnapshot policy, Rollout.Wave wave) {
        return DataFlowNotes.interval(rollout)
                .filter(_ ->
                        policy.gates().dataFlow().enabled() && CheckBodies.hasChecks(rollout, wave))
                .map(_ -> of(rollout, wave, policy.gates().dataFlow()));
    }

    static WaveDataFlowDto of(Rollout rollout, Rollout.Wave wave, DataFlowRules rules) {
        FlowSummary summary = wave.dataFlow().map(WaveFlow::summary).orElse(FlowSummary.EMPTY);
        // An accepted drop holds for the later waves that have it too.
        Optional<CheckFinding> drop =
                DataFlowNotes.measured(rollout).stream()
                        .filter(each ->
                                each.subject().code().isVolumeDrop()
                                        && each.severity() == CheckFinding.Severity.PAUSE)
                        .filter(each ->
                                rollout.waves().get(each.extent().wave()).equals(wave)
                                        || (!each.isOpen()
                                                && summary.agents(Outcome.LOWER_VOLUME) > 0))
                        .findFirst();
        Optional<CheckFinding.Acceptance> accepted = drop.flatMap(CheckFinding::acceptance);
        State state = state(rollout, wave, summary, drop);
        return WaveDataFlowDto.withState(state.name())
                .text(state.text())
                .findings(
                        summary.findings().stream()
                                .map(each ->
                                        new DataFlowFindingDto(
                                                each.finding().text(),
                                                each.finding().outcome().text(),
                                                each.agents(),
                                                each.hosts(),
                                                each.text()))
                                .toList())
                .components(
                        summary.components().stream()
                                .map(each ->
                                        new DataFlowComparisonDto(
                                                each.key().component().kind().text(),
                                                each.key().component().id(),
                                                each.key().signal().text(),
                                                figures(each.before()),
                                                figures(each.after())))
                                .toList())
                .volumes(
                        summary.volumes().stream()
                                .map(each ->
                                        new DataFlowVolumeDto(
                                                each.signal(),
                                                present(each.exporter()),
                                                each.before(),
                                                each.after(),
                                                drop.isPresent()
                                                        && each.after() * 100
                                                                < each.before()
                                                                        * (100
                                                                                - rules
                                                                                        .maxVolumeDropPercent())))
                                .toList())
                .acceptedBy(accepted.map(CheckFinding.Acceptance::by))
                .acceptedAt(accepted.map(CheckFinding.Acceptance::at));
    }

    /** Empty without a measurement, and once the agents have been returned to what they had. */
    static Optional<RolloutVolumeDto> volume(Rollout rollout) {
        ByteChange sum =
                rollout.waves().stream()
                        .flatMap(wave ->
                                wave
                                        .dataFlow()
                                        .map(flow -> flow.bytes(wave.counts().failedOrRolledBack()))
                                        .stream())
                        .reduce(ByteChange.NONE, ByteChange::plus);
        RolloutStatus status = rollout.state().status();
        if (sum.agents() == 0
                || status == RolloutStatus.ROLLING_BACK
                || status == RolloutStatus.ROLLED_BACK) {
            return Optional.empty();
        }
        boolean isUnconfirmed =
                hasUnresolvedFinding(rollout)
                        && !sum.hasInputFallen()
                        && sum.difference().orElse(0.0) <= 0;
        long targets = rollout.counts().total();
        return Optional.of(
                RolloutVolumeDto.withText(
                                isUnconfirmed
                                        ? sum.describeUnconfirmed(targets)
                                        : sum.describe(targets))
                        .agents(sum.agents())
                        .beforeBytesPerDay(perDay(sum.before()))
                        .afterBytesPerDay(perDay(sum.after()))
                        .changeBytesPerDay(
                                isUnconfirmed
                                        ? Optional.empty()
                                        : sum.difference().map(DataFlowBodies::perDay))
                        .marginBytesPerDay(perDay(sum.margin()))
                        .unmeasuredExporters(sum.unmeasured().stream().sorted().toList())
                        .inputFell(Optional.of(true).filter(_ -> sum.hasInputFallen()))
                        .unconfirmed(isUnconfirmed ? Optional.of(true) : Optional.empty()));
    }

    /** Failed agents are in no figure, so their findings do not count. */
    private static boolean hasUnresolvedFinding(Rollout rollout) {
        return rollout.analysis().filter(Analysis::hasClosedRegression).isPresent()
                || DataFlowNotes.measured(rollout).stream()
                        .anyMatch(each ->
                                each.isOpen() && each.severity() != CheckFinding.Severity.FAIL);
    }

    private static double perDay(double perSecond) {
        return Math.rint(perSecond * ByteRates.SECONDS_PER_DAY);
    }

    private static State state(
            Rollout rollout, Rollout.Wave wave, FlowSummary summary, Optional<CheckFinding> drop) {
        int failed = summary.agents(Outcome.FAILED);
        int unproven = summary.agents(Outcome.UNPROVEN);
        int passed = summary.agents(Outcome.PASSED) + summary.agents(Outcome.LOWER_VOLUME);
        if (failed > 0) {
            return new State(
                    "failed",
                    "%d of %s failed the check"
                            .formatted(failed, Plural.of(failed + unproven + passed, "agent")));
        }
        // A finding names only the first wave that has it, so it counts for the later ones too.
        int index = rollout.waves().indexOf(wave);
        Optional<CheckFinding> open =
                DataFlowNotes.measured(rollout).stream()
                        .filter(CheckFinding::pauses)
                        .filter(each ->
                                each.extent().wave() == index
                                        || (each.extent().wave() < index && passed + unproven > 0))
                        .min(Comparator.comparing(each -> !each.subject().code().isVolumeDrop()));
        if (open.isPresent()) {
            return new State(name(open.get().subject().code()), open.get().text());
        }
        if (drop.isPresent()) {
            return new State("accepted", drop.get().text());
        }
        if (wave.counts().of(TargetStatus.VERIFYING) > 0 && rollout.state().status().isLive()) {
            return new State("checking", "waiting for reports from after the change");
        }
        if (passed > 0 && hasNoisySeries(rollout)) {
            return new State(
                    "unproven",
                    "no fault on %s, but a series that the rollout changes is too noisy to judge"
                            .formatted(Plural.of(passed + unproven, "agent")));
        }
        if (passed > 0) {
            return new State(
                    "passed",
                    Plural.of(passed, "agent")
                            + " passed"
                            + (unproven > 0 ? ", " + unproven + " unproven" : ""));
        }
        return unproven > 0
                ? new State("unproven", "no agent showed that data flows with the change")
                : new State("pending", "no agent has been checked");
    }

    /** Such a doubt names no wave and lasts for the whole rollout, so it counts for every wave. */
    private static boolean hasNoisySeries(Rollout rollout) {
        return rollout.analysis().stream()
                .flatMap(each -> each.doubts().stream())
                .anyMatch(Analysis.Doubt::isNoise);
    }

    private static String name(FindingCode pausing) {
        if (pausing.isVolumeDrop()) {
            return "volume_drop";
        }
        return pausing == FindingCode.UNPROVEN ? "unproven" : "failed";
    }

    private static Optional<DataFlowFiguresDto> figures(FlowSummary.Figures figures) {
        return Optional.of(figures)
                .filter(each -> each.agents() > 0)
                .map(each ->
                        new DataFlowFiguresDto(
                                each.agents(), each.items(), each.lost(), each.queueSize()));
    }

    static Optional<List<RolloutDeclarationDto>> declarations(List<Declaration> all) {
        return Optional.of(all.stream().map(DataFlowBodies::declaration).toList())
                .filter(each -> !each.isEmpty());
    }

    private static RolloutDeclarationDto declaration(Declaration declaration) {
        DeclaredEffect effect = declaration.effect();
        DeclaredEffect.Bounds bounds = effect.bounds();
        boolean isBetween = !bounds.isExact() && bounds.direction().isEmpty();
        return RolloutDeclarationDto.withChange(declaration.change())
                .kind(effect.component().kind().text())
                .component(effect.component().id())
                .signal(effect.signal().map(FlowSignal::text))
                .effect(isBetween ? "between" : bounds.direction().orElse(effect.type().text()))
                .factor(
                        Optional.of(effect.factor())
                                .filter(_ ->
                                        effect.type() == DeclaredEffect.Type.FACTOR
                                                && bounds.isExact()))
                .minFactor(isBetween ? Optional.of(bounds.low()) : Optional.empty())
                .maxFactor(isBetween ? Optional.of(bounds.high()) : Optional.empty())
                .mayBeIdle(effect.mayBeIdle() ? Optional.of(true) : Optional.empty())
                .file(declaration.file())
                .line(declaration.line());
    }
}
