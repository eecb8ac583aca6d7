package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.Figures;
import dev.myriarch.delivery.rollout.analysis.series.SeriesKey;
import dev.myriarch.delivery.rollout.analysis.series.StepSum;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges a receiver that is too noisy on one agent by its sum over the changed agents. Part of a
 * {@link Tally}; not thread-safe.
 */
final class NoisySteps {
    private static final int MAX_SERIES = 20;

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
                                + first.whyUndeclarable()
                                        .orElseGet(() ->
                                                first.expectations()
                                                        .matchingRange(
                                                                receiver,
                                                                items.meanFactor(),
                                                                round.directionLimits()));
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
        other.sums.forEach(this::addSum);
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
}
