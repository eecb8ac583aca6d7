package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Undo;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Something that one agent shows with a change. The symptoms of a wave's agents make a finding.
 *
 * @param chart the series behind it
 */
record Symptom(
        Subject subject,
        Grade grade,
        String text,
        Instant since,
        Optional<Chart> chart,
        CheckFinding.Trait trait) {
    Symptom(Subject subject, Grade grade, String text, Instant since, Optional<Chart> chart) {
        this(subject, grade, text, since, chart, CheckFinding.Trait.NONE);
    }

    /** From the most to the least severe. */
    enum Grade {
        /** The target fails. */
        FAIL,
        /** An operator has to decide, if enough agents have it. */
        PAUSE,
        /** The next reports will tell. */
        SUSPECTED,
        /** The reports cannot tell: it neither raises a finding nor ends one. */
        UNCLEAR,
        /** The agent had it before the change. */
        BEFORE,
        /** Agents without the change have it too. */
        ELSEWHERE
    }

    /**
     * @param factor see {@link Measurement#factor}
     */
    record Chart(
            SeriesKey metric,
            double before,
            double after,
            double factor,
            Optional<Measurement.Effect> effect) {
        Chart(SeriesKey metric, double before, double after, double factor) {
            this(metric, before, after, factor, Optional.empty());
        }

        /** The means of a series in the two periods of a deviation. */
        static Chart of(Observation seen, SeriesKey metric, Comparison.Deviation deviation) {
            return new Chart(
                    metric,
                    seen.before().series(metric).over(deviation.before()).mean(),
                    seen.after().series(metric).over(deviation.after()).mean(),
                    deviation.factor());
        }
    }

    Symptom graded(Grade next, String why) {
        return new Symptom(
                subject, next, why.isEmpty() ? text : text + "; " + why, since, chart, trait);
    }

    Symptom withEffect(Measurement.Effect effect) {
        return new Symptom(
                subject,
                grade,
                text,
                since,
                chart.map(each ->
                        new Chart(
                                each.metric,
                                each.before,
                                each.after,
                                each.factor,
                                Optional.of(effect))),
                trait);
    }

    boolean isCertain() {
        return grade == Grade.FAIL || grade == Grade.PAUSE;
    }

    boolean isSilence() {
        return subject.code() == FindingCode.REPORTS_STOPPED;
    }

    boolean isExcused() {
        return grade == Grade.BEFORE || grade == Grade.ELSEWHERE;
    }

    /** The reports cannot tell why there are too few items, or not yet whether that is unusual. */
    boolean isUndecided() {
        return grade == Grade.SUSPECTED
                || (grade == Grade.UNCLEAR && subject.code().isVolumeDrop());
    }

    boolean isAbout(Set<ComponentSignal> keys) {
        return keys.stream()
                .anyMatch(key ->
                        subject.component().equals(Optional.of(key.component()))
                                && subject.signal().map(key.signal()::equals).orElse(true));
    }

    boolean needsAttention() {
        return grade == Grade.FAIL || grade == Grade.SUSPECTED;
    }

    boolean isChangeOfLevel() {
        return chart.isPresent() && !subject.code().isLoss() && !isExcused();
    }

    /**
     * Whether a Change could declare it: the change touches its component, which has not just
     * stopped.
     */
    boolean isDeclarable(ChangeScope scope) {
        Optional<ChangeScope.Endpoint> endpoint =
                subject.component()
                        .flatMap(component ->
                                subject.signal()
                                        .map(signal -> new ComponentSignal(component, signal)))
                        .flatMap(scope::endpoint);
        // A detail names a pipeline change, a disconnected source, or the bytes of a touched
        // exporter.
        if (endpoint.isEmpty()
                || !subject.detail().isEmpty()
                || endpoint.get().fate() == ChangeScope.Fate.REMOVED) {
            return subject.code().isEffect();
        }
        boolean isTouched =
                endpoint.get().isExporter()
                        ? scope.affected().contains(endpoint.get().name().component())
                        : endpoint.get().fate() != ChangeScope.Fate.KEPT;
        return isTouched && subject.code().isEffect() && subject.code() != FindingCode.VANISHED;
    }

    boolean followsFrom(Undo undo) {
        if (subject.code() == FindingCode.CONTENTS_CHANGED) {
            return undo.isWhole();
        }
        boolean isRise =
                subject.code() == FindingCode.OUTPUT_ROSE
                        || subject.code() == FindingCode.VOLUME_ROSE;
        return subject.component()
                .filter(each -> undo.explains(each) || (isRise && undo.rising().contains(each)))
                .isPresent();
    }
}
