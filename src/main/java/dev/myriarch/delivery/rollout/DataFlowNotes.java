package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a rollout has stored about its data flow check. */
public final class DataFlowNotes {

    private static final String REMOVES_CHECK =
            "the change removes self-telemetry and alters a pipeline";

    private DataFlowNotes() {}

    /** Empty if the fleet had no self-telemetry, or an earlier release created the rollout. */
    public static Optional<Duration> interval(Rollout rollout) {
        return rollout.notes().fleet().reportInterval();
    }

    /**
     * Why the wave awaits an approval that its policy does not ask for; empty text if it does not.
     */
    public static String whyUnchecked(Rollout rollout, int wave) {
        return rollout.notes().plan().uncheckedWave().equals(OptionalInt.of(wave))
                ? ": " + REMOVES_CHECK + ", so no check can tell whether data still flows"
                : "";
    }

    /** Why a wave that has not been approved yet needs an approval beyond the policy's. */
    public static Optional<String> whyUnchecked(Rollout rollout) {
        OptionalInt wave = rollout.notes().plan().uncheckedWave();
        return wave.isPresent() && rollout.waves().get(wave.getAsInt()).approval().isEmpty()
                ? Optional.of(REMOVES_CHECK)
                : Optional.empty();
    }

    public static List<Instant> earlierCompletions(Rollout rollout) {
        return rollout.notes().progress().earlierCompletions();
    }

    /** The findings that keep the rollout paused. */
    public static List<CheckFinding> pausing(Rollout rollout) {
        return findings(rollout).stream().filter(CheckFinding::pauses).toList();
    }

    /**
     * The findings that an operator can accept: those that pause, and a loss that a component
     * counts itself, because it can be a deliberate limit.
     */
    public static List<CheckFinding> acceptable(Rollout rollout) {
        List<CheckFinding> all = findings(rollout);
        List<Subject> decided =
                all.stream()
                        .filter(each -> each.severity() == CheckFinding.Severity.PAUSE)
                        .map(CheckFinding::subject)
                        .toList();
        return all.stream()
                .filter(each ->
                        each.pauses() || (isCountedLoss(each) && !decided.contains(each.subject())))
                .toList();
    }

    /**
     * Whether agents have failed for a loss that a component counts. They stay failed after its
     * acceptance, so the rollout needs a retry: a resume would leave them without the change.
     */
    public static boolean hasCountedLoss(Rollout rollout) {
        return rollout.counts().of(TargetStatus.FAILED) > 0
                && findings(rollout).stream().anyMatch(DataFlowNotes::isCountedLoss);
    }

    private static boolean isCountedLoss(CheckFinding finding) {
        return finding.severity() == CheckFinding.Severity.FAIL
                && finding.subject().code() == FindingCode.ITEMS_LOST;
    }

    /** The losses of masking, then the {@link #measured} ones. */
    public static List<CheckFinding> findings(Rollout rollout) {
        return Stream.concat(
                        rollout.notes().masking().findings().stream(), measured(rollout).stream())
                .toList();
    }

    /** Whether the analysis keeps the rollout paused. */
    public static boolean hasMeasuredPause(Rollout rollout) {
        return measured(rollout).stream().anyMatch(CheckFinding::pauses);
    }

    /** Those of the analysis, or else the volume drop that release 0.3.0 has found. */
    public static List<CheckFinding> measured(Rollout rollout) {
        return rollout.analysis()
                .map(Analysis::findings)
                .orElseGet(() ->
                        IntStream.range(0, rollout.waves().size())
                                .mapToObj(wave -> wholeVolume(rollout, wave))
                                .flatMap(Optional::stream)
                                .limit(1)
                                .toList());
    }

    private static Optional<CheckFinding> wholeVolume(Rollout rollout, int index) {
        Rollout.Wave wave = rollout.waves().get(index);
        return wave.dataFlow()
                .flatMap(WaveFlow::volumeDrop)
                .map(text ->
                        new CheckFinding(
                                Analysis.WHOLE_VOLUME,
                                CheckFinding.Severity.PAUSE,
                                text,
                                new CheckFinding.Extent(
                                        index,
                                        wave.startedAt().orElse(rollout.request().createdAt()),
                                        wave.counts().of(TargetStatus.SUCCEEDED),
                                        List.of()),
                                Optional.empty(),
                                Optional.ofNullable(
                                                rollout.notes()
                                                        .overrides()
                                                        .get(OperatorOverride.Kind.VOLUME_DROP))
                                        .map(note ->
                                                new CheckFinding.Acceptance(
                                                        note.by(), note.at()))));
    }
}
