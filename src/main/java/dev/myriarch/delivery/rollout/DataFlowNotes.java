package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a rollout has stored about its data flow check. */
public final class DataFlowNotes {
    /** Annotation of release 0.3.0: the operator who accepted every volume drop of the rollout. */
    public static final String ACCEPTED = "volumeDropAccepted";

    /**
     * Annotation: the change removes self-telemetry and alters a pipeline, so a wave needs
     * approval.
     */
    public static final String UNCHECKED = "removesSelfTelemetry";

    /**
     * Annotation: when the rollout had completed before each retry that reopened it, oldest first.
     * An abort counts if the retry came over an hour later.
     */
    public static final String COMPLETIONS = "earlierCompletions";

    /** Annotation: the fleet's report interval when the rollout was created. */
    private static final String INTERVAL = "selfTelemetryInterval";

    /** Annotation: the fleet had {@code selfTelemetry.contents} when the rollout was created. */
    private static final String CONTENTS = "selfTelemetryContents";

    private static final String REMOVES_CHECK =
            "the change removes self-telemetry and alters a pipeline";

    private DataFlowNotes() {}

    /** The annotations of a new rollout; unchanged for a fleet without self-telemetry. */
    public static Value.Mapping annotate(Value.Mapping annotations, Fleet fleet) {
        Map<String, Value> entries = new LinkedHashMap<>(annotations.entries());
        fleet.selfTelemetry()
                .ifPresent(own -> entries.put(INTERVAL, Value.of(own.interval().toString())));
        fleet.selfTelemetry()
                .filter(own -> own.contentsOneIn().isPresent())
                .ifPresent(_ -> entries.put(CONTENTS, Value.of(true)));
        return new Value.Mapping(entries);
    }

    public static boolean expectsContentCounters(Rollout rollout) {
        return rollout.annotations().at(CONTENTS).equals(Value.of(true));
    }

    /** Empty if the fleet had no self-telemetry, or an earlier release created the rollout. */
    public static Optional<Duration> interval(Rollout rollout) {
        return interval(rollout.annotations());
    }

    public static Optional<Duration> interval(Value.Mapping annotations) {
        return annotations.at(INTERVAL) instanceof Value.Text(String text)
                ? Optional.of(Duration.parse(text))
                : Optional.empty();
    }

    /**
     * Why the wave awaits an approval that its policy does not ask for; empty text if it does not.
     */
    public static String whyUnchecked(Rollout rollout, int wave) {
        return rollout.annotations().at(UNCHECKED).equals(Value.of(wave))
                ? ": " + REMOVES_CHECK + ", so no check can tell whether data still flows"
                : "";
    }

    /** Why a wave that has not been approved yet needs an approval beyond the policy's. */
    public static Optional<String> whyUnchecked(Rollout rollout) {
        return rollout.annotations().at(UNCHECKED) instanceof Value.Int(var wave)
                        && rollout.waves().get(wave.intValue()).approval().isEmpty()
                ? Optional.of(REMOVES_CHECK)
                : Optional.empty();
    }

    public static List<Instant> earlierCompletions(Rollout rollout) {
        return rollout.annotations().at(COMPLETIONS).textsOrEmpty().stream()
                .map(Instant::parse)
                .toList();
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

    /** Those of the analysis, or else the volume drop that release 0.3.0 has found. */
    public static List<CheckFinding> findings(Rollout rollout) {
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
                                JsonObject.ofStored(
                                                rollout.annotations(),
                                                "the annotations of a rollout")
                                        .optionalObject(ACCEPTED)
                                        .map(note ->
                                                new CheckFinding.Acceptance(
                                                        note.text("by"),
                                                        Instant.parse(note.text("at"))))));
    }
}
