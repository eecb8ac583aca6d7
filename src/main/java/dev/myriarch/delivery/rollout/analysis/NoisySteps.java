package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.series.StepSum;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Collects the series that are too noisy to judge on one agent. It judges their sum over the
 * changed agents, and says which steps could not be seen. Part of a {@link Tally}; not thread-safe.
 */
final class NoisySteps {
    private static final int MAX_SERIES = 20;
    private static final int MAX_NOTES = 10;
    private static final int PERCENT_STEP = 5;

    /** Orders the notes about one series by the size of the step that they name. */
    private static final Comparator<String> BY_STEP =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    private final Map<ComponentSignal, Double> hidden = new HashMap<>();
    private final Map<SumKey, Sum> sums = new LinkedHashMap<>();

    private record SumKey(String change, ComponentSignal receiver) {}

    /**
     * One receiver on the agents with one distinct change.
     *
     * @param first stands for all of them, as they have the same declarations
     */
    record Sum(
            ComponentSignal receiver,
            StepSum items,
            Observation first,
            CheckFinding.Extent extent) {
        private Sum plus(Sum other) {
            return new Sum(receiver, items.plus(other.items), first, extent.plus(other.extent));
        }

        Symptom symptom(RoundInput round) {
            String text =
                    "%s: %s went %s in the sum of %d changed hosts, without bursts; their mean factor is %s"
                            .formatted(
                                    receiver.component().id(),
                                    receiver.signal().text(),
                                    Figures.change(
                                            Measurement.Unit.ITEMS_PER_SECOND,
                                            items.before(),
                                            items.after()),
                                    items.hosts(),
                                    Figures.number(items.meanFactor()));
            if (first.scope().kind() != ChangeScope.Kind.PROCESS) {
                text +=
                        "; "
                                + first.expectations()
                                        .matchingRange(
                                                receiver,
                                                items.meanFactor(),
                                                round.directionLimits());
            }
            return new Symptom(
                    Subject.of(
                            items.deviation() < 1
                                    ? FindingCode.VOLUME_FELL
                                    : FindingCode.VOLUME_ROSE,
                            receiver),
                    Symptom.Grade.PAUSE,
                    text,
                    extent.since(),
                    Optional.of(
                            new Symptom.Chart(
                                    SeriesKey.items(first.scope().keys(receiver)),
                                    items.before(),
                                    items.after(),
                                    items.deviation())));
        }

        CheckFinding finding(Symptom symptom) {
            return new CheckFinding(
                    symptom.subject(),
                    CheckFinding.Severity.PAUSE,
                    symptom.text(),
                    extent,
                    symptom.chart().map(chart -> Findings.figures(first, chart)),
                    Optional.empty());
        }
    }

    void add(String change, Observation seen, EffectRule.Result result) {
        result.hidden().forEach(this::addHidden);
        result.summands()
                .forEach((receiver, items) ->
                        addSum(
                                new SumKey(change, receiver),
                                new Sum(
                                        receiver,
                                        items,
                                        seen,
                                        Findings.extent(
                                                seen,
                                                seen.target().wave(),
                                                seen.target().verifiedAt()))));
    }

    void addAll(NoisySteps other) {
        other.hidden.forEach(this::addHidden);
        other.sums.forEach(this::addSum);
    }

    private void addHidden(ComponentSignal series, double share) {
        if (hidden.size() < MAX_SERIES || hidden.containsKey(series)) {
            hidden.merge(series, share, Math::max);
        }
    }

    private void addSum(SumKey key, Sum sum) {
        if (sums.size() < MAX_SERIES || sums.containsKey(key)) {
            sums.merge(key, sum, Sum::plus);
        }
    }

    List<Sum> deviating() {
        return sums.values().stream()
                .filter(each -> each.items.deviates(ExpectedStep.TRAFFIC_TOLERANCE))
                .toList();
    }

    /**
     * One note for each series, about its noisiest host. A series with an open finding has none,
     * because its step was seen.
     *
     * @param earlier the last round's notes, which cover the hosts of earlier waves. The analysis
     *     stores them only as text, so they are merged by the wording of {@link #note}
     */
    List<String> notes(List<String> earlier, List<CheckFinding> findings) {
        List<String> all = new ArrayList<>(earlier);
        hidden.forEach((series, share) -> all.add(note(series, share)));
        Map<String, String> bySeries = new TreeMap<>();
        all.stream()
                .filter(each -> each.contains(Analysis.TOO_NOISY))
                .forEach(each ->
                        bySeries.merge(
                                each.substring(0, each.lastIndexOf(Analysis.TOO_NOISY)),
                                each,
                                BinaryOperator.maxBy(BY_STEP)));
        findings.stream()
                .filter(CheckFinding::isOpen)
                .map(CheckFinding::subject)
                .filter(each ->
                        each.code().isEffect()
                                && each.component().isPresent()
                                && each.signal().isPresent())
                .forEach(each ->
                        bySeries.remove(
                                name(
                                        new ComponentSignal(
                                                each.component().orElseThrow(),
                                                each.signal().orElseThrow()))));
        return bySeries.values().stream().limit(MAX_NOTES).toList();
    }

    private static String name(ComponentSignal series) {
        return "the %s of the %s %s"
                .formatted(
                        series.signal().text(),
                        series.component().kind().text(),
                        series.component().id());
    }

    private static String note(ComponentSignal series, double share) {
        return "%s%s%s on at least one host"
                .formatted(
                        name(series),
                        Analysis.TOO_NOISY,
                        share > 1
                                ? "within the policy's limits"
                                : "below "
                                        + PERCENT_STEP * (int) Math.ceil(100 * share / PERCENT_STEP)
                                        + " %");
    }
}
