package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.ChangeScope;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.InputChange;
import dev.myriarch.delivery.rollout.graph.GraphChange;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Measures what a change has done to the bytes that one agent exports. Pure. */
final class ByteChanges {
    /** Fewer reports do not show how much the traffic varies. */
    private static final int MIN_SAMPLES = 3;

    /** Across a longer gap, the time of day could explain a difference. */
    private static final Duration MAX_GAP = Duration.ofHours(1);

    private ByteChanges() {}

    /** {@link ByteChange#NONE} if the reports before and after the change are not comparable. */
    static ByteChange of(Observation seen) {
        if (!seen.before().hasBytes() || !seen.after().hasBytes()) {
            return ByteChange.NONE;
        }
        // Measure nothing if files are sent again. That one-time volume is no daily rate, and it
        // may all be in the first report, which is skipped below.
        if (seen.scope().graph().changes().stream()
                .anyMatch(each -> each.kind() == GraphChange.Kind.SENT_AGAIN)) {
            return ByteChange.NONE;
        }
        List<FlowSample> process = seen.after().samples();
        // The first report has what piled up during the restart.
        List<FlowSample> after = window(process.subList(1, process.size()));
        List<FlowSample> before = window(seen.before().samples().reversed()).reversed();
        if (Math.min(before.size(), after.size()) < MIN_SAMPLES
                || after.getFirst().from().isAfter(before.getLast().to().plus(MAX_GAP))
                || hasSilentLoss(before)
                || hasSilentLoss(after)) {
            return ByteChange.NONE;
        }
        // Items that move to or from an exporter without a queue are neither saved nor added.
        Set<String> unmeasured = unmeasured(before);
        InputTraffic input =
                new InputTraffic(seen, new AgentSeries(before), new AgentSeries(after));
        double traffic = input.factor();
        double earlier = mean(before, ByteChanges::sent);
        double mix = earlier * input.mixError(earlier);
        if (!unmeasured.equals(unmeasured(after)) || traffic == 0 || !Double.isFinite(mix)) {
            return ByteChange.NONE;
        }
        return new ByteChange(
                1,
                earlier * traffic,
                mean(after, ByteChanges::sent),
                variance(before, ByteChanges::sent, input::level) * traffic * traffic
                        + variance(after, ByteChanges::sent, input::level),
                mix,
                unmeasured,
                changedInputs(seen, before, after));
    }

    private static boolean hasSilentLoss(List<FlowSample> samples) {
        return samples.stream()
                .flatMap(each -> each.figures().components().values().stream())
                .anyMatch(ComponentFigures::hasSilentLoss);
    }

    private static Map<String, InputChange> changedInputs(
            Observation seen, List<FlowSample> before, List<FlowSample> after) {
        Map<String, InputChange> inputs = new HashMap<>();
        seen.scope().endpoints().stream()
                .filter(each -> !each.isExporter() && each.fate() != ChangeScope.Fate.KEPT)
                .filter(each -> !isDeclaredReduction(seen.expectations(), each))
                .flatMap(each -> each.keys().stream())
                .collect(Collectors.groupingBy(ComponentSignal::signal, Collectors.toSet()))
                .forEach((signal, keys) -> {
                    ToDoubleFunction<FlowSample> accepted =
                            sample ->
                                    keys.stream()
                                            .mapToDouble(key -> sample.figures().of(key).accepted())
                                            .sum();
                    inputs.put(
                            signal.text(),
                            new InputChange(
                                    mean(before, accepted),
                                    mean(after, accepted),
                                    variance(before, accepted, _ -> 1)
                                            + variance(after, accepted, _ -> 1)));
                });
        return inputs;
    }

    /**
     * Whether the change declares less input at this receiver. A network listener never counts,
     * because its senders may only have moved to another host.
     */
    private static boolean isDeclaredReduction(
            Expectations declared, ChangeScope.Endpoint receiver) {
        ComponentSignal name = receiver.name();
        return !receiver.isShared()
                && (declared.declares(name, DeclaredEffect.Type.REMOVED)
                        || (declared.declares(name, DeclaredEffect.Type.FACTOR)
                                && declared.factor(name).orElseThrow().low() < 1));
    }

    /** The first samples, until they are enough and cover {@link ByteChange#WINDOW}. */
    private static List<FlowSample> window(List<FlowSample> samples) {
        Duration covered = Duration.ZERO;
        int end = 0;
        while (end < samples.size()
                && (end < MIN_SAMPLES || covered.compareTo(ByteChange.WINDOW) < 0)) {
            covered = covered.plus(samples.get(end++).span());
        }
        return samples.subList(0, end);
    }

    private static Set<String> unmeasured(List<FlowSample> samples) {
        Set<String> exporters = new HashSet<>();
        for (FlowSample sample : samples) {
            for (ComponentSignal key : sample.figures().components().keySet()) {
                ComponentRef component = key.component();
                if (component.kind() == FlowComponentKind.EXPORTER
                        && component.hasVolume()
                        && !AgentSeries.measuresBytes(sample, Set.of(key))) {
                    exporters.add(component.id());
                }
            }
        }
        return exporters;
    }

    private static double sent(FlowSample sample) {
        return sample.figures().sentBytes().orElse(0.0);
    }

    private static double mean(List<FlowSample> samples, ToDoubleFunction<FlowSample> rate) {
        double total = millis(samples);
        return samples.stream()
                .mapToDouble(each -> rate.applyAsDouble(each) * each.span().toMillis() / total)
                .sum();
    }

    private static double millis(List<FlowSample> samples) {
        return samples.stream().mapToDouble(each -> each.span().toMillis()).sum();
    }

    /** Of the mean, from the part of each report that the input does not explain. */
    private static double variance(
            List<FlowSample> samples,
            ToDoubleFunction<FlowSample> rate,
            ToDoubleFunction<FlowSample> input) {
        double level = mean(samples, input);
        double usual = mean(samples, rate);
        double total = millis(samples);
        double sum = 0;
        for (FlowSample each : samples) {
            double expected = level > 0 ? usual * input.applyAsDouble(each) / level : usual;
            sum +=
                    Math.pow(
                            (rate.applyAsDouble(each) - expected) * each.span().toMillis() / total,
                            2);
        }
        return sum * samples.size() / (samples.size() - 1);
    }
}
