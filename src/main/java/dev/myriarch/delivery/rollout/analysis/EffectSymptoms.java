package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.analysis.series.Series.Range;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.graph.ChangedPaths;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Combines the results of {@link EffectRule} with the symptoms that the policy's limits give. Pure.
 *
 * @param checked the steps that the rule has judged in this round
 * @param deviations of some of those
 */
record EffectSymptoms(
        RoundInput round,
        Observation seen,
        List<ExpectedStep> steps,
        List<ExpectedStep> checked,
        Map<ExpectedStep, Symptom> deviations) {

    /**
     * Whether a fall or rise is within the policy's limits when they count from the declared
     * factor.
     */
    boolean explains(Symptom symptom) {
        if (!isLevel(symptom)) {
            return false;
        }
        Symptom.Chart chart = symptom.chart().orElseThrow();
        boolean isBytes = chart.metric().field() == SeriesKey.Field.BYTES;
        if ((isBytes && hasDeclaredSource(chart)) || isDeclaredAtExporters(symptom)) {
            return true;
        }
        for (ExpectedStep each : steps) {
            boolean isAbout =
                    isBytes
                            ? !Collections.disjoint(each.exporters(), chart.metric().keys())
                            : symptom.isAbout(Set.of(each.name()));
            if (isAbout && (each.factors().isDeclared() || hasDeclaredSource(chart))) {
                Range allowed = each.factors().declared().including(1).times(round.limits());
                double factor = isBytes ? chart.factor() : overCycles(each, chart);
                if (allowed.contains(factor) && (isBytes || keepsRange(each, factor))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether the series is within its declared range, if it has one. The policy's limits do not
     * widen a range, which already allows for differences between hosts.
     */
    private static boolean keepsRange(ExpectedStep expected, double latest) {
        Range declared = expected.factors().declared();
        return !expected.factors().isRange()
                || declared.contains(latest)
                || expected.reaches(declared, latest < 1);
    }

    /**
     * A source that the change adds, removes or scales moves an exporter's bytes and its mix of
     * sources.
     */
    private boolean hasDeclaredSource(Symptom.Chart chart) {
        Expectations declared = seen.expectations();
        boolean isBytes = chart.metric().field() == SeriesKey.Field.BYTES;
        return chart.metric().keys().stream()
                .flatMap(key -> seen.scope().endpoint(key).stream())
                .filter(Endpoint::isExporter)
                .flatMap(each -> each.related().stream())
                .anyMatch(source -> {
                    boolean isRemoved =
                            declared.allows(
                                    source.component(),
                                    Optional.of(source.signal()),
                                    DeclaredEffect.Type.REMOVED);
                    boolean isNew = declared.declares(source, DeclaredEffect.Type.NEW);
                    return isBytes
                            ? (chart.factor() < 1 ? isRemoved : isNew)
                            : isRemoved || isNew || declared.factor(source).isPresent();
                });
    }

    /** A receiver that now scrapes less often has reports without items, and has not stopped. */
    private double overCycles(ExpectedStep expected, Symptom.Chart chart) {
        double low = expected.factors().declared().low();
        if (expected.step().kind() != LevelStep.Kind.TRAFFIC
                || chart.factor() > 0
                || low >= 1
                || chart.before() == 0) {
            return chart.factor();
        }
        long cycles =
                (long)
                        ((double) round.millis(Comparison.FALL)
                                / Math.max(low, DeclaredEffect.MIN_FACTOR));
        return seen.after().series(chart.metric()).last(cycles).amount() > 0 ? low : 0;
    }

    /** A filter without a factor of its own is covered by those of all exporters behind it. */
    private boolean isDeclaredAtExporters(Symptom symptom) {
        Expectations declared = seen.expectations();
        boolean hasStopped = symptom.chart().orElseThrow().after() == 0;
        return seen.scope().paths().processors().stream()
                .filter(each ->
                        symptom.isAbout(Set.of(each.name()))
                                && declared.factor(each.name()).isEmpty())
                .anyMatch(each ->
                        !each.exporters().isEmpty()
                                && each.exporters().stream()
                                        .allMatch(exporter ->
                                                declared.factor(exporter)
                                                                .filter(factor -> factor.low() < 1)
                                                                .isPresent()
                                                        && !(hasStopped
                                                                && declared.declaresRange(
                                                                        exporter))));
    }

    private static boolean isLevel(Symptom symptom) {
        FindingCode code = symptom.subject().code();
        boolean isDisconnected =
                code == FindingCode.VANISHED && !symptom.subject().detail().isEmpty();
        return symptom.chart().isPresent()
                && !isDisconnected
                && (code.isVolumeDrop()
                        || code == FindingCode.VOLUME_ROSE
                        || code == FindingCode.OUTPUT_ROSE);
    }

    /**
     * Adds its symptoms to those of the other rules. One cause is one finding: a step beyond the
     * policy's limits keeps the ID that it has under every policy, unless this rule has raised it
     * first.
     */
    List<Symptom> addTo(List<Symptom> others) {
        List<Symptom> all = new ArrayList<>(others);
        deviations.forEach((expected, own) -> {
            Set<ComponentSignal> series =
                    new HashSet<>(
                            expected.step().kind() == LevelStep.Kind.SHARE
                                    ? expected.exporters()
                                    : Set.of());
            series.add(expected.name());
            Predicate<Symptom> isSame =
                    each -> others.contains(each) && isLevel(each) && each.isAbout(series);
            Predicate<Symptom> decides =
                    isSame.and(Symptom::isCertain)
                            .and(each ->
                                    !own.isCertain()
                                            || !isKnown(own)
                                            || (isKnown(each)
                                                    && !each.subject().equals(own.subject()))
                                            || each.subject().code() == FindingCode.VANISHED);
            if (all.stream().anyMatch(decides)) {
                all.replaceAll(each -> decides.test(each) ? withFactors(each, expected) : each);
            } else if (others.stream()
                    .anyMatch(each ->
                            each.subject().code().isLoss()
                                    && each.grade() != Grade.BEFORE
                                    && each.isAbout(Set.of(expected.name())))) {
                all.add(own.graded(Grade.UNCLEAR, ""));
            } else if (own.isCertain()) {
                all.removeIf(isSame.or(each -> each.subject().equals(own.subject())));
                all.add(withFactors(own, expected));
            } else {
                all.add(own);
            }
        });
        // A series that is too noisy for this rule can still be beyond the policy's limits.
        for (ExpectedStep expected : steps) {
            boolean isJudged =
                    (seen.isFirstJudgement() || checked.contains(expected))
                            && (expected.factors().isRequired()
                                    || round.rules().pausesOnUndeclaredEffect());
            if (isJudged || (expected.factors().isRange() && !round.isWatch())) {
                all.replaceAll(each ->
                        others.contains(each)
                                        && each.isCertain()
                                        && isLevel(each)
                                        && each.isAbout(Set.of(expected.name()))
                                ? withFactors(each, cause(expected, each))
                                : each);
            }
        }
        return all;
    }

    /**
     * The series whose declaration the user should correct: a processor before this exporter that
     * misses its declared factor, or else {@code shown} itself.
     */
    private ExpectedStep cause(ExpectedStep shown, Symptom symptom) {
        boolean isFall = symptom.subject().code().isVolumeDrop();
        return steps.stream()
                .filter(each ->
                        each.step().kind() == LevelStep.Kind.SHARE
                                && each.exporters().contains(shown.name())
                                && each.factors().isRequired()
                                && each.step().isMeasured()
                                && (!each.reaches(each.factors().declared(), isFall)
                                        || (isFall
                                                && each.factors().isRange()
                                                && !shown.factors().isRequired()
                                                && each.step().factor()
                                                        < each.factors().declared().low())))
                .findFirst()
                .orElse(shown);
    }

    private boolean isKnown(Symptom symptom) {
        return round.previous().findings().stream()
                .anyMatch(each -> each.subject().equals(symptom.subject()));
    }

    /** Adds the expected and the measured factor, and the line that declares the measured one. */
    private Symptom withFactors(Symptom symptom, ExpectedStep expected) {
        if (!expected.step().isMeasured()) {
            return symptom;
        }
        double measured = expected.asDeclared(expected.step().factor());
        String text = expectation(expected, symptom.subject()) + Figures.number(measured);
        double worst = worst(expected, symptom.subject(), measured);
        // No factor declares a stop, a version or restart has no declarations, and none counts
        // after completion.
        if (!round.isWatch()
                && symptom.subject().code() != FindingCode.VANISHED
                && worst > 0
                && seen.scope().kind() != ChangeScope.Kind.PROCESS) {
            text +=
                    "; "
                            + seen.whyUndeclarable()
                                    .orElseGet(() -> declaration(expected, worst, symptom));
        }
        return symptom.graded(symptom.grade(), text)
                .withEffect(new Measurement.Effect(expected.name().component(), worst));
    }

    /**
     * For a fall below a declared range, the lowest factor measured so far. With the latest factor,
     * a slow recovery would end the finding.
     */
    private double worst(ExpectedStep expected, Subject subject, double measured) {
        if (!expected.factors().isRange()
                || expected.step().kind() != LevelStep.Kind.SHARE
                || !subject.code().isVolumeDrop()) {
            return measured;
        }
        return round.previous().findings().stream()
                .filter(each -> each.isOpen() && each.subject().signal().equals(subject.signal()))
                .flatMap(each -> each.measurement().flatMap(Measurement::effect).stream())
                .filter(each -> each.component().equals(expected.name().component()))
                .mapToDouble(Measurement.Effect::factor)
                .reduce(measured, Math::min);
    }

    private String expectation(ExpectedStep expected, Subject subject) {
        ComponentRef component = expected.name().component();
        return "expected %s%s, measured a factor of "
                .formatted(
                        expected.factors().isDeclared() ? due(expected) : "no change",
                        subject.component().equals(Optional.of(component))
                                ? ""
                                : " at " + component.id());
    }

    /** The expected factor in words, as the component's own declaration has it if there is one. */
    private String due(ExpectedStep expected) {
        Range range =
                seen.expectations()
                        .factor(expected.name(), round.directionLimits())
                        .map(each -> new Range(each.low(), each.high()))
                        .orElseGet(() ->
                                Range.of(
                                        expected.asDeclared(
                                                expected.factors()
                                                        .declared()
                                                        .closestTo(expected.step().factor()))));
        String low = Figures.number(range.low());
        if (Double.isInfinite(range.high())) {
            return "a factor of at least " + low;
        }
        return range.low() == range.high()
                ? "a factor of " + low
                : "a factor from " + low + " to " + Figures.number(range.high());
    }

    private String declaration(ExpectedStep expected, double measured, Symptom symptom) {
        ComponentSignal name = expected.name();
        if (hasExactFactor(expected)) {
            return seen.expectations()
                    .matchingDeclaration(
                            DeclaredEffect.ofFactor(
                                    name.component(), Optional.of(name.signal()), measured));
        }
        // A filter that had no effect on this host must not be declared to add items.
        LevelStep step = expected.step();
        double neutral = expected.factors().neutral().closestTo(step.factor());
        boolean hasNoEffect =
                !symptom.subject().code().isVolumeDrop()
                        && expected.factors().declared().high() < neutral
                        && LevelStep.distance(step.factor(), neutral) <= step.margin(neutral);
        return seen.expectations()
                .matchingRange(name, hasNoEffect ? 1 : measured, round.directionLimits());
    }

    private boolean hasExactFactor(ExpectedStep expected) {
        Set<ComponentSignal> exact = seen.scope().known().exact();
        List<ChangedPaths.Feed> feeds =
                seen.scope().paths().exporters().getOrDefault(expected.name(), List.of());
        return !expected.factors().isRange()
                && (exact.contains(expected.name())
                        || feeds.stream()
                                .anyMatch(each ->
                                        each.pathsAfter() == 0
                                                || !Collections.disjoint(each.members(), exact)));
    }
}
