package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.ExpectedStep.Match;
import dev.myriarch.delivery.rollout.analysis.Symptom.Grade;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Endpoint;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.analysis.series.Comparison;
import dev.myriarch.delivery.rollout.analysis.series.Comparison.Deviation;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.analysis.series.Series.Range;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.series.StepSum;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares what a change touches on one agent with what it declares, and under {@code
 * onUndeclaredEffect: pause} the rest of what it touches with how it was. Confined to one
 * judgement.
 */
final class EffectRule {
    /** Intervals after an agent's change in which a small step is put down to it. */
    private static final int ATTRIBUTED = 6;

    /**
     * Intervals after an agent's change in which it counts in a {@link StepSum}. Later, the flow
     * history merges its first reports.
     */
    private static final int SUMMED = 30;

    /** Hosts follow a change of the fleet's traffic unequally, so it explains this power of it. */
    private static final double CONTROL_EXPONENT = 1.5;

    private static final String NO_EXPORTS =
            "before the change, so the declared factor cannot be measured";

    private final RoundInput round;
    private final ControlGroup control;
    private final Observation seen;
    private final List<ExpectedStep> steps;
    private final Map<ExpectedStep, Symptom> deviations = new LinkedHashMap<>();
    private final Map<Part, String> unconfirmed = new HashMap<>();
    private final Map<Part, String> unmeasurable = new HashMap<>();
    private final List<ExpectedStep> checked = new ArrayList<>();
    private boolean awaitsReports;

    /**
     * What the round needs besides the symptoms.
     *
     * @param belowRange processors that discard more than their range allows, and their exporters
     * @param hidden see {@link ExpectedStep#hiddenStep}
     * @param summands of the receivers that are too noisy to judge on one agent
     * @param awaitsSum such a receiver still lacks reports that count in the sum
     */
    record Result(
            Set<ComponentSignal> belowRange,
            Map<ComponentSignal, Double> hidden,
            Map<ComponentSignal, StepSum> summands,
            boolean awaitsSum) {}

    private EffectRule(RoundInput round, ControlGroup control, Observation seen) {
        this.round = round;
        this.control = control;
        this.seen = seen;
        boolean applies =
                !seen.expectations().equals(Expectations.NONE)
                        || (isStrict()
                                && (isRecent() || isSummed() || open().findAny().isPresent()));
        steps = applies && !seen.before().isEmpty() ? ExpectedSteps.of(seen, round) : List.of();
    }

    /**
     * @param isProven whether an agent has proven a part. Other hosts have other data, so an exact
     *     factor then only moves the policy's limits
     */
    static EffectRule of(
            RoundInput round, ControlGroup control, Observation seen, Predicate<Part> isProven) {
        var rule = new EffectRule(round, control, seen);
        rule.steps.forEach(each -> rule.check(each, isProven));
        return rule;
    }

    private boolean isStrict() {
        return round.rules().pausesOnUndeclaredEffect() && !seen.expectations().isLenient();
    }

    private boolean isRecent() {
        return !round.isWatch() && (seen.isFirstJudgement() || isWithin(ATTRIBUTED, round.now()));
    }

    private boolean isWithin(int intervals, Instant time) {
        return time.isBefore(seen.target().verifiedAt().plus(round.intervals(intervals)));
    }

    private boolean isSummed() {
        return !round.isWatch()
                && isWithin(SUMMED, round.now())
                && seen.scope().endpoints().stream()
                        .anyMatch(each ->
                                !each.isExporter() && each.fate() == ChangeScope.Fate.CHANGED);
    }

    private boolean holdsForEveryHost(ExpectedStep expected) {
        return expected.factors().isRequired() ? expected.factors().isRange() : isStrict();
    }

    private Stream<CheckFinding> open() {
        return round.previous().findings().stream().filter(CheckFinding::isOpen);
    }

    private void check(ExpectedStep expected, Predicate<Part> isProven) {
        List<Part> own = seen.scope().parts().stream().filter(expected::isOn).toList();
        List<Part> parts = own.isEmpty() ? seen.scope().parts() : own;
        boolean isRequired = expected.factors().isRequired();
        boolean needsProof = expected.factors().mustShow() && !parts.stream().allMatch(isProven);
        Optional<Subject> finding =
                isRequired || isStrict()
                        ? fallBelowRange(expected).or(() -> ownFinding(expected))
                        : Optional.empty();
        if (!needsProof && finding.isEmpty() && !(holdsForEveryHost(expected) && isRecent())) {
            return;
        }
        checked.add(expected);
        Range traffic = traffic(expected);
        Match match = expected.step().isMeasured() ? expected.match(traffic) : Match.UNKNOWN;
        Optional<Symptom> symptom = symptom(expected, match, traffic, finding);
        symptom.ifPresent(each -> deviations.put(expected, each));
        if (needsProof && match != Match.MATCHES && symptom.filter(Symptom::isCertain).isEmpty()) {
            String text =
                    "the %s of %s are too few, or vary too much, to confirm the declared effect"
                            .formatted(
                                    expected.name().signal().text(),
                                    expected.name().component().id());
            parts.forEach(part -> unconfirmed.putIfAbsent(part, text));
            awaitsReports |= seen.after().hasTraffic(expected.metric().keys());
        }
        if (needsProof && hasExportedNothing(expected)) {
            String text =
                    "%s sent no %s %s"
                            .formatted(
                                    expected.name().component().id(),
                                    expected.name().signal().text(),
                                    NO_EXPORTS);
            parts.forEach(part -> unmeasurable.putIfAbsent(part, text));
        }
    }

    /** Whether an exporter had input but no output in the whole baseline, as during an outage. */
    private boolean hasExportedNothing(ExpectedStep expected) {
        return expected.step().before().mean() == 0
                && seen.scope()
                        .endpoint(expected.name())
                        .filter(each -> each.isExporter() && each.fate() != ChangeScope.Fate.ADDED)
                        .filter(each -> seen.before().hasTraffic(each.related()))
                        .isPresent();
    }

    /**
     * This agent's open finding about a fall below the declared range. It stays open until the
     * range is corrected, because another mix of data can hide the same fault.
     */
    private Optional<Subject> fallBelowRange(ExpectedStep expected) {
        if (round.isWatch()
                || !seen.expectations().declaresRange(expected.name())
                || expected.step().kind() == LevelStep.Kind.OUTPUT) {
            return Optional.empty();
        }
        return open().filter(each -> each.extent().affected().contains(seen.target().agent()))
                .filter(each -> each.subject().code() == expected.subject(true).code())
                .filter(each ->
                        expected.step().kind() == LevelStep.Kind.SHARE
                                || isWithin(ATTRIBUTED, each.extent().since()))
                .filter(each -> isBelowRange(each, expected))
                .map(CheckFinding::subject)
                .findFirst();
    }

    /** Whether the present declarations still exclude what the finding has measured. */
    private boolean isBelowRange(CheckFinding finding, ExpectedStep expected) {
        ComponentSignal name = expected.name();
        double low = seen.expectations().factor(name, round.directionLimits()).orElseThrow().low();
        return finding.subject().signal().equals(Optional.of(name.signal()))
                && finding.measurement()
                        .flatMap(Measurement::effect)
                        .filter(each -> each.component().equals(name.component()))
                        .filter(each ->
                                LevelStep.distance(each.factor(), Math.max(each.factor(), low))
                                        > expected.tolerance())
                        .isPresent();
    }

    /** An open finding that the other rules would end too early. */
    private Optional<Subject> ownFinding(ExpectedStep expected) {
        return open().filter(each ->
                        round.isWatch() || each.extent().affected().contains(seen.target().agent()))
                .filter(each -> isSmallStep(each, expected) || isLargeFall(each, expected))
                .map(CheckFinding::subject)
                .findFirst();
    }

    private boolean isSmallStep(CheckFinding finding, ExpectedStep expected) {
        return finding.measurement()
                        .filter(each -> round.limits().contains(each.factor()))
                        .isPresent()
                && (finding.subject().equals(expected.subject(true))
                        || finding.subject().equals(expected.subject(false)));
    }

    /**
     * Whether the finding is about a fall of traffic that began with the change. This rule tracks
     * it, because {@link LevelRules} sees only the latest reports, so one burst would end it.
     */
    private boolean isLargeFall(CheckFinding finding, ExpectedStep expected) {
        if (round.isWatch()
                || expected.step().kind() != LevelStep.Kind.TRAFFIC
                || !holdsForEveryHost(expected)
                || !isWithin(ATTRIBUTED, finding.extent().since())) {
            return false;
        }
        // A finding that the items vanished ends when they return; no declaration can end it.
        if (finding.subject().equals(Subject.of(FindingCode.VANISHED, expected.name()))) {
            return seen.after()
                            .series(expected.metric())
                            .last(round.millis(Comparison.WINDOW))
                            .mean()
                    < expected.step().before().mean()
                            * Math.min(round.limits().low(), expected.factors().declared().low());
        }
        return finding.subject().equals(expected.subject(true));
    }

    private Optional<Symptom> symptom(
            ExpectedStep expected, Match match, Range traffic, Optional<Subject> finding) {
        if (match == Match.DEVIATES) {
            return Optional.of(deviation(expected, traffic, Grade.PAUSE));
        }
        boolean isHeld = fallBelowRange(expected).isPresent();
        if (match == Match.SUSPECTED
                && !isHeld
                && (seen.isFirstJudgement() || !expected.step().hasLasted())) {
            return Optional.of(deviation(expected, traffic, Grade.SUSPECTED));
        }
        return finding.filter(each -> isHeld || !hasEnded(each, expected, match, traffic))
                .map(each ->
                        new Symptom(
                                each,
                                Grade.UNCLEAR,
                                expected.name().component().id()
                                        + " has not returned to its expected level",
                                round.now(),
                                Optional.empty()));
    }

    private boolean hasEnded(Subject finding, ExpectedStep expected, Match match, Range traffic) {
        if (expected.factors().isRange() && expected.factors().isRequired()) {
            return expected.reaches(
                    expected.factors().expected().times(traffic), finding.code().isVolumeDrop());
        }
        return expected.canRecover()
                && (match == Match.MATCHES
                        || expected.hasReturned(traffic, round.millis(Comparison.FALL)));
    }

    /**
     * The traffic factors that the control group explains. The range always includes 1, so the
     * group can excuse a deviation but never cause one.
     */
    private Range traffic(ExpectedStep expected) {
        LevelStep step = expected.step();
        if (!step.isMeasured()
                || (!expected.factors().mustShow() && expected.match(Range.ONE) == Match.MATCHES)) {
            return Range.ONE;
        }
        return Range.ONE.including(
                Math.pow(
                        control.factor(
                                        seen,
                                        expected.metric(),
                                        step.deviation(expected.closestExpected(Range.ONE)))
                                .orElse(1.0),
                        CONTROL_EXPONENT));
    }

    private Symptom deviation(ExpectedStep expected, Range traffic, Grade grade) {
        LevelStep step = expected.step();
        Deviation own =
                step.deviation(
                        Math.max(DeclaredEffect.MIN_FACTOR, expected.closestExpected(traffic)));
        Symptom.Chart chart =
                step.kind() == LevelStep.Kind.SHARE
                        ? new Symptom.Chart(
                                expected.metric(),
                                100 * step.before().mean(),
                                100 * step.after().mean(),
                                own.factor())
                        : Symptom.Chart.of(seen, SeriesKey.items(expected.metric().keys()), own);
        var symptom =
                new Symptom(
                        expected.subject(own.isFall()),
                        grade,
                        expected.describe(),
                        seen.target().verifiedAt(),
                        Optional.of(chart));
        return seen.scope()
                .endpoint(expected.name())
                .filter(Endpoint::isShared)
                .filter(each -> haveSendersMoved(each, own))
                .map(_ -> symptom.graded(Grade.ELSEWHERE, "senders may have moved"))
                .orElse(symptom);
    }

    /** As in {@link LevelRules}, a changed listener's fall counts unless the fleet's sum holds. */
    private boolean haveSendersMoved(Endpoint listener, Deviation own) {
        ListenerSum.Movement movement =
                control.movement(seen, SeriesKey.items(listener.keys()), own);
        return own.isFall()
                ? movement == ListenerSum.Movement.MOVED && !listener.closesAddress()
                : movement != ListenerSum.Movement.NONE
                        && (seen.expectations().declaresRange(listener.name())
                                || !seen.expectations()
                                        .declares(listener.name(), DeclaredEffect.Type.FACTOR));
    }

    /** Why a part's declared effect is neither confirmed nor a finding. */
    Optional<String> doubt(Part part) {
        return Optional.ofNullable(unconfirmed.get(part))
                .filter(_ -> seen.scope().isShown(part, seen.after()));
    }

    /** Why no further report of this agent can confirm a part's declared effect. */
    Optional<String> lastingDoubt(Part part) {
        return Optional.ofNullable(unmeasurable.get(part))
                .filter(_ -> unconfirmed.containsKey(part));
    }

    /** Whether further reports may confirm a declared effect. */
    boolean awaitsReports() {
        return awaitsReports;
    }

    EffectSymptoms symptoms() {
        return new EffectSymptoms(round, seen, steps, checked, deviations);
    }

    /**
     * @param isDisturbed an earlier fault or an outage moves the agent's traffic, so its step must
     *     not count in a sum
     */
    Result result(boolean isDisturbed) {
        Set<ComponentSignal> belowRange = new HashSet<>();
        Map<ComponentSignal, Double> hidden = new HashMap<>();
        Map<ComponentSignal, StepSum> summands = new HashMap<>();
        boolean awaitsSum = false;
        for (ExpectedStep each : steps.stream().filter(this::holdsForEveryHost).toList()) {
            Symptom own = deviations.get(each);
            if (own == null && checked.contains(each) && HiddenSteps.judgesChange(each, seen)) {
                each.hiddenStep().ifPresent(share -> hidden.put(each.name(), share));
            }
            if (own != null
                    && own.isCertain()
                    && own.subject().code().isVolumeDrop()
                    && each.factors().isRange()
                    && each.step().kind() == LevelStep.Kind.SHARE) {
                belowRange.add(each.name());
                belowRange.addAll(each.exporters());
            }
            Optional<Endpoint> receiver = summedReceiver(each).filter(_ -> !isDisturbed);
            receiver.flatMap(endpoint -> summand(each, endpoint))
                    .ifPresent(sum -> summands.put(each.name(), sum));
            awaitsSum |= receiver.isPresent() && lacksReportsForSum();
        }
        return new Result(belowRange, hidden, summands, awaitsSum);
    }

    /** Not a receiver that is expected to rise: its reports could be mistaken for bursts. */
    private Optional<Endpoint> summedReceiver(ExpectedStep expected) {
        return seen.scope()
                .endpoint(expected.name())
                .filter(each ->
                        isSummed()
                                && !each.isExporter()
                                && expected.factors().expected().low() <= 1
                                && expected.step().before().mean() > 0
                                && expected.step().noise() > ExpectedStep.TRAFFIC_TOLERANCE);
    }

    /** The sum leaves out the first report. An agent whose reports are overdue delays no wave. */
    private boolean lacksReportsForSum() {
        return seen.after().samples().size() <= ATTRIBUTED
                && isWithin(ATTRIBUTED + Judge.EVIDENCE, round.now());
    }

    private Optional<StepSum> summand(ExpectedStep expected, Endpoint receiver) {
        LevelStep step =
                LevelStep.ofFirstReports(
                        seen.before().series(expected.metric()),
                        seen.after().series(expected.metric()),
                        round.millis(1),
                        ATTRIBUTED);
        if (!step.isMeasured()
                || !step.hasLasted()
                || !Double.isFinite(step.noise())
                || !isWithin(ATTRIBUTED, step.after().period().start())) {
            return Optional.empty();
        }
        Deviation own = step.deviation(1);
        Range allowed = expected.factors().expected();
        if (receiver.isShared() && haveSendersMoved(receiver, own)) {
            allowed = allowed.including(step.factor());
        }
        return Optional.of(
                StepSum.of(
                        step,
                        allowed,
                        control.factorWithoutBursts(expected.metric(), own).orElse(1.0)));
    }
}
