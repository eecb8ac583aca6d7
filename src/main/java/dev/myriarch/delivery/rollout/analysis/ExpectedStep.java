package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope.Part;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.LevelStep;
import dev.myriarch.delivery.rollout.analysis.series.Series.Range;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * One series that a change touches, with what it should do and what it did.
 *
 * @param metric what the control group is asked about
 * @param exporters whose items depend on it
 */
record ExpectedStep(
        ComponentSignal name,
        SeriesKey metric,
        Set<ComponentSignal> exporters,
        LevelStep step,
        Factors factors) {
    /** Smaller steps are no finding. A restart alone moves traffic more than it moves a ratio. */
    private static final double RATIO_TOLERANCE = 0.05;

    static final double TRAFFIC_TOLERANCE = 0.1;

    /** With more noise than this, only the policy's limits apply. */
    private static final double MAX_MARGIN = 0.7;

    /** With more noise than this, a step does not confirm a declaration. */
    private static final double MAX_CONFIRMING_MARGIN = 0.35;

    /** With more noise than this, the verdict says which steps it could not see. */
    private static final double MAX_QUIET_MARGIN = 0.15;

    /** A deviation of this share of the limit is worth further reports. */
    private static final double SUSPICIOUS = 0.7;

    /**
     * @param neutral if the change has no effect; another mix of sources moves it away from 1
     * @param declared with the declared effects of the component, or of those before it
     * @param expected the same with what processors before it were measured to do
     * @param isRequired a declared factor is checked in this series
     * @param isRange a range or a direction is declared, which holds for every host
     */
    record Factors(
            Range neutral, Range declared, Range expected, boolean isRequired, boolean isRange) {
        static Factors of(Range neutral, Range own, boolean isRequired, boolean isRange) {
            return new Factors(
                    neutral, neutral.times(own), neutral.times(own), isRequired, isRange);
        }

        /**
         * Whether an agent must confirm the declared effect; not if its range includes "unchanged".
         */
        boolean mustShow() {
            return isRequired
                    && !(isRange
                            && declared.contains(neutral.low())
                            && declared.contains(neutral.high()));
        }

        boolean isDeclared() {
            return isRequired || !declared.equals(neutral);
        }
    }

    enum Match {
        MATCHES,
        /** The series has too few items, or varies too much, to tell. */
        UNKNOWN,
        SUSPECTED,
        DEVIATES
    }

    /**
     * The step must be measured.
     *
     * @param traffic the factors that the control group explains
     */
    Match match(Range traffic) {
        double expected = closestExpected(traffic);
        double margin = step.margin(expected);
        double distance = LevelStep.distance(step.factor(), expected);
        double limit = Math.max(tolerance(), margin);
        if (margin > MAX_MARGIN) {
            return Match.UNKNOWN;
        }
        // Traffic also changes by itself, but then rarely from the first report on.
        boolean isThroughout =
                step.kind() != LevelStep.Kind.TRAFFIC
                        || LevelStep.distance(step.closestReport(expected), expected)
                                > tolerance() / 2;
        if (distance > limit && isThroughout && step.hasLasted()) {
            return Match.DEVIATES;
        }
        if (distance > Math.max(tolerance(), SUSPICIOUS * limit) && isThroughout) {
            return Match.SUSPECTED;
        }
        return distance <= tolerance()
                        && step.hasLasted()
                        && (!factors.mustShow() || confirms(traffic, margin))
                ? Match.MATCHES
                : Match.UNKNOWN;
    }

    /** A result that the series could also have had without the change confirms nothing. */
    private boolean confirms(Range traffic, double margin) {
        double without = factors.neutral.times(traffic).closestTo(step.factor());
        return margin <= MAX_CONFIRMING_MARGIN
                && (factors.declared.equals(factors.neutral)
                        || LevelStep.distance(step.factor(), without) > step.margin(without));
    }

    /**
     * Whether later reports can end a finding. Traffic sooner or later drifts by as much as a small
     * undeclared step, which would release the change while nobody watches.
     */
    boolean canRecover() {
        return step.kind() != LevelStep.Kind.TRAFFIC || factors.isDeclared();
    }

    /** Whether the latest reports are as expected again. One burst does not end a finding. */
    boolean hasReturned(Range traffic, long millis) {
        if (!step.isMeasured() || !step.hasLasted()) {
            return false;
        }
        double latest = step.after().last(millis).mean() / step.before().mean();
        return LevelStep.distance(latest, factors.expected.times(traffic).closestTo(latest))
                <= tolerance();
    }

    /** Whether the mean of the reports is not below these factors, or for a rise not above. */
    boolean reaches(Range allowed, boolean isFall) {
        if (!step.isMeasured()) {
            return false;
        }
        double end =
                isFall
                        ? Math.max(step.factor(), allowed.low())
                        : Math.min(step.factor(), allowed.high());
        return LevelStep.distance(step.factor(), end) <= tolerance();
    }

    /**
     * The share by which the series could be off unnoticed; infinite if only the policy's limits
     * apply. Empty if it is steady, or inside its range by more than the noise.
     */
    Optional<Double> hiddenStep() {
        if (!step.isMeasured()) {
            return step.kind() == LevelStep.Kind.TRAFFIC && step.before().mean() > 0
                    ? Optional.of(Double.POSITIVE_INFINITY)
                    : Optional.empty();
        }
        double margin = step.margin(closestExpected(Range.ONE));
        double share = margin > MAX_MARGIN ? Double.POSITIVE_INFINITY : 2 * margin / (2 - margin);
        boolean isInside =
                factors.expected.contains(step.factor() / (1 + share))
                        && factors.expected.contains(step.factor() * (1 + share));
        return margin <= MAX_QUIET_MARGIN || isInside ? Optional.empty() : Optional.of(share);
    }

    double closestExpected(Range traffic) {
        return factors.expected.times(traffic).closestTo(step.factor());
    }

    double tolerance() {
        double size = declaredSize();
        if (!factors.isRequired || factors.isRange || size < DeclaredEffect.MIN_TOLERANCE) {
            return step.kind() == LevelStep.Kind.TRAFFIC ? TRAFFIC_TOLERANCE : RATIO_TOLERANCE;
        }
        return DeclaredEffect.tolerance(size);
    }

    private double declaredSize() {
        return LevelStep.distance(factors.declared.low(), factors.neutral.low());
    }

    /**
     * A factor of the series as it would be declared: without the part that the mix of sources has
     * in it.
     */
    double asDeclared(double factor) {
        return factor / Math.max(DeclaredEffect.MIN_FACTOR, factors.neutral.closestTo(1));
    }

    Subject subject(boolean isFall) {
        FindingCode fall =
                step.kind() == LevelStep.Kind.TRAFFIC
                        ? FindingCode.VOLUME_FELL
                        : FindingCode.OUTPUT_FELL;
        FindingCode rise =
                step.kind() == LevelStep.Kind.TRAFFIC
                        ? FindingCode.VOLUME_ROSE
                        : FindingCode.OUTPUT_ROSE;
        return Subject.of(isFall ? fall : rise, name);
    }

    String describe() {
        String id = name.component().id();
        String signal = name.signal().text();
        double before = step.before().mean();
        double after = step.after().mean();
        return switch (step.kind()) {
            case TRAFFIC ->
                    "%s: %s went %s"
                            .formatted(
                                    id,
                                    signal,
                                    Figures.change(
                                            Measurement.Unit.ITEMS_PER_SECOND, before, after));
            case OUTPUT ->
                    "%s: %s sent per item received went from %s to %s"
                            .formatted(id, signal, Figures.number(before), Figures.number(after));
            case SHARE ->
                    "%s: the share of %s that it passes on went %s"
                            .formatted(
                                    id,
                                    signal,
                                    Figures.change(
                                            Measurement.Unit.PERCENT, 100 * before, 100 * after));
        };
    }

    boolean isOn(Part part) {
        return part.equals(Part.ANY)
                || (name.component().kind() == FlowComponentKind.RECEIVER
                        ? part.receivers().contains(name)
                        : !Collections.disjoint(part.exporters(), exporters));
    }
}
