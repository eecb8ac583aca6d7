package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.decision.Checks;
import dev.myriarch.delivery.rollout.decision.FindingTexts;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.gen.AnalysisCheckDto;
import dev.myriarch.platform.gen.AnalysisFindingDto;
import dev.myriarch.platform.gen.AnalysisPointDto;
import dev.myriarch.platform.gen.RolloutAnalysisDto;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The verdict of a rollout's checks in the API. Nothing depends on the current time. */
final class AnalysisBodies {
    private AnalysisBodies() {}

    /**
     * Empty for a rollout without checks.
     *
     * @param notChecked besides what the stored analysis names
     * @param names of principals by their references
     * @param seesFleet whether the reader may see the hosts and errors of another fleet
     */
    static Optional<RolloutAnalysisDto> of(
            Rollout rollout,
            PolicySnapshot policy,
            List<String> notChecked,
            Map<String, String> names,
            Predicate<String> seesFleet) {
        List<Checks.Named> checks = Checks.of(rollout, policy);
        if (checks.isEmpty()) {
            return Optional.empty();
        }
        List<CheckFinding> findings =
                Stream.concat(
                                checks.stream().flatMap(each -> each.check().findings().stream()),
                                rollout.notes().masking().onlyAccepted().findings().stream())
                        .map(each -> each.shownTo(seesFleet))
                        .sorted(CheckFinding.ORDER)
                        .toList();
        List<String> unproven = rollout.analysis().map(Analysis::unproven).orElse(List.of());
        List<String> uncovered =
                new ArrayList<>(
                        rollout.analysis().map(Analysis::notCheckedNotes).orElse(List.of()));
        uncovered.addAll(notChecked);
        // The checks of a wave that has not begun are no part of the verdict so far.
        CheckResult worst =
                checks.stream()
                        .filter(each ->
                                each.wave()
                                        .map(wave ->
                                                rollout.waves().get(wave).startedAt().isPresent())
                                        .orElse(true))
                        .map(each -> result(rollout, each))
                        .min(Comparator.naturalOrder())
                        .orElse(
                                rollout.state().status().isLive()
                                        ? CheckResult.PENDING
                                        : CheckResult.INCONCLUSIVE);
        CheckResult result =
                worst == CheckResult.PASSED && stoppingFailures(rollout) > 0
                        ? CheckResult.INCONCLUSIVE
                        : worst;
        return Optional.of(
                RolloutAnalysisDto.withResult(result.text())
                        .text(text(rollout, result, findings, unproven))
                        .checks(
                                checks.stream()
                                        .map(each ->
                                                new AnalysisCheckDto(
                                                        each.name(),
                                                        each.kind(),
                                                        each.wave(),
                                                        result(rollout, each).text()))
                                        .toList())
                        .findings(
                                findings.stream()
                                        .map(each -> finding(each, each.idAmong(findings), names))
                                        .toList())
                        .unproven(
                                Stream.concat(unproven.stream(), Checks.unproven(rollout).stream())
                                        .toList())
                        .notChecked(Optional.of(uncovered).filter(each -> !each.isEmpty()))
                        .watchedUntil(
                                rollout.analysis()
                                        .filter(_ ->
                                                rollout.state().status() == RolloutStatus.COMPLETED)
                                        .flatMap(_ -> rollout.state().finishedAt())
                                        .map(at -> at.plus(Analysis.WATCH)))
                        .onlyIdle(
                                Optional.of(true)
                                        .filter(_ ->
                                                result == CheckResult.INCONCLUSIVE
                                                        && isOnlyIdle(rollout))));
    }

    /** The data flow has not passed while agents are being changed, nor when none has succeeded. */
    private static CheckResult result(Rollout rollout, Checks.Named named) {
        CheckResult result = named.check().result();
        boolean isOpen =
                result == CheckResult.PENDING
                        || (result != CheckResult.FAILED
                                && named.wave().isEmpty()
                                && (rollout.counts().inProgress() > 0
                                        || rollout.counts().of(TargetStatus.SUCCEEDED) == 0));
        if (!isOpen) {
            return result;
        }
        boolean goesOn =
                rollout.state().status() == RolloutStatus.PAUSED
                        ? rollout.counts().inProgress() > 0 || named.wave().isPresent()
                        : rollout.state().status().isLive() && !wasStopped(rollout);
        return goesOn ? CheckResult.PENDING : CheckResult.INCONCLUSIVE;
    }

    private static boolean wasStopped(Rollout rollout) {
        return switch (rollout.state().status()) {
            case ROLLING_BACK, ROLLED_BACK, ABORTED, SUPERSEDED -> true;
            case PENDING, RUNNING, WAITING_APPROVAL, PAUSED, FAILED, COMPLETED -> false;
        };
    }

    /** The agents for which a wave has failed. No check sees one that cannot run the change. */
    private static int stoppingFailures(Rollout rollout) {
        return rollout.waves().stream()
                .filter(wave -> wave.status() == WaveStatus.FAILED)
                .map(Rollout.Wave::counts)
                .mapToInt(counts -> counts.of(TargetStatus.FAILED) + counts.unhealthyBefore())
                .sum();
    }

    private static boolean isOnlyIdle(Rollout rollout) {
        return rollout.analysis().filter(Analysis::lacksOnlyIdlePipelines).isPresent()
                && rollout.counts().of(TargetStatus.SUCCEEDED) > 0
                && stoppingFailures(rollout) == 0
                && Checks.unproven(rollout).isEmpty()
                && !wasStopped(rollout);
    }

    private static String inconclusive(Rollout rollout, List<String> unproven) {
        if (isOnlyIdle(rollout)) {
            return "the checks passed on %s wherever data flows; only idle pipelines were not checked"
                    .formatted(Plural.of(rollout.counts().of(TargetStatus.SUCCEEDED), "agent"));
        }
        if (rollout.analysis().filter(Analysis::hasClosedRegression).isPresent()) {
            return "a regression had not gone away when the checks ended";
        }
        int failed = stoppingFailures(rollout);
        List<String> checks = Checks.unproven(rollout);
        if (failed == 0 && !checks.isEmpty() && !wasStopped(rollout)) {
            int more = checks.size() - 1 + unproven.size();
            return checks.getFirst()
                    + (more > 0 ? ", and " + Plural.of(more, "more unproven part") : "");
        }
        if (rollout.counts().of(TargetStatus.SUCCEEDED) == 0 || failed + unproven.size() == 0) {
            return wasStopped(rollout)
                    ? "the rollout was stopped before the checks had a final result"
                    : "the checks have no evidence that the change works";
        }
        return "the checks found no fault, but "
                + (failed > 0
                        ? Plural.of(failed, "agent") + " failed for other reasons"
                        : "%s of the change %s unproven"
                                .formatted(
                                        Plural.of(unproven.size(), "part"),
                                        unproven.size() == 1 ? "is" : "are"));
    }

    private static String text(
            Rollout rollout,
            CheckResult result,
            List<CheckFinding> findings,
            List<String> unproven) {
        List<CheckFinding> open = findings.stream().filter(CheckFinding::isOpen).toList();
        int succeeded = rollout.counts().of(TargetStatus.SUCCEEDED);
        return switch (result) {
            case FAILED ->
                    open.isEmpty()
                            ? "agents failed the data flow check"
                            : FindingTexts.withHosts(open.getFirst())
                                    + (open.size() > 1
                                            ? ", and " + Plural.of(open.size() - 1, "more finding")
                                            : "");
            case PENDING -> "the checks are waiting for results from agents with the change";
            case INCONCLUSIVE -> inconclusive(rollout, unproven);
            case PASSED ->
                    "the checks passed with the change on %s%s"
                            .formatted(
                                    Plural.of(succeeded, "agent"),
                                    findings.isEmpty()
                                            ? ""
                                            : ", with "
                                                    + Plural.of(
                                                            findings.size(), "accepted finding"));
        };
    }

    private static AnalysisFindingDto finding(
            CheckFinding finding, String id, Map<String, String> names) {
        Subject subject = finding.subject();
        Optional<Measurement> measured = finding.measurement();
        return AnalysisFindingDto.withId(id)
                .code(subject.code().text())
                .severity(finding.severity().text())
                .text(finding.text())
                .wave(finding.extent().wave())
                .componentKind(subject.component().map(each -> each.kind().text()))
                .component(subject.component().map(ComponentRef::id))
                .signal(subject.signal().map(FlowSignal::text))
                .since(finding.extent().since())
                .agents(finding.extent().agents())
                .hosts(finding.extent().hosts())
                .unit(measured.map(each -> each.unit().text()))
                .before(measured.map(Measurement::before))
                .after(measured.map(Measurement::after))
                .changedAt(measured.map(Measurement::changedAt))
                .series(
                        measured.map(Measurement::series).orElse(List.of()).stream()
                                .map(each ->
                                        new AnalysisPointDto(
                                                each.at(), each.changed(), each.control()))
                                .toList())
                .acceptedBy(finding.acceptance().map(CheckFinding.Acceptance::by))
                .acceptedByName(finding.acceptance().map(each -> names.get(each.by())))
                .acceptedAt(finding.acceptance().map(CheckFinding.Acceptance::at));
    }
}
