package dev.myriarch.myrctl.pipeline;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.otlp.OtlpSignal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives the factors for a declaration from what a change does to saved samples. Pure. */
public final class SampleFactors {
    /** With fewer records on either side, chance decides the factor. */
    public static final int MIN_RECORDS = 20;

    /** With fewer inside the tolerance, more than one sample in 20 gives a factor outside it. */
    private static final int MIN_STANDARD_DEVIATIONS = 2;

    private static final int ADVISED_STANDARD_DEVIATIONS = 3;

    private SampleFactors() {}

    /**
     * @param shortfall how many times as many records the factor needs; 1 if it has enough
     */
    public record Factor(double value, int shortfall) {}

    /**
     * Compares the factor's binomial error with what the canary analysis tolerates.
     *
     * @param records that pass, on the side with fewer
     */
    public static int shortfall(double factor, double records) {
        double error = Math.sqrt((1 - Math.min(factor, 1 / factor)) / records);
        double tolerance = DeclaredEffect.tolerance(2 * Math.abs(factor - 1) / (factor + 1));
        return MIN_STANDARD_DEVIATIONS * error <= tolerance
                ? 1
                : (int) Math.ceil(Math.pow(ADVISED_STANDARD_DEVIATIONS * error / tolerance, 2));
    }

    /**
     * The factor of the one processor that changes, or else of the exporters. A component that
     * other pipelines use gets none, because the sample lacks their data.
     *
     * @param effects of samples from one position of one pipeline; at least one
     */
    public static Map<ComponentSignal, Factor> of(String fleet, List<SampleEffect> effects) {
        SampleReplay replay = effects.getFirst().replay();
        if (effects.stream().anyMatch(each -> each.replay().measurableProcessors().isEmpty())) {
            return Map.of();
        }
        double designEffect = SavingEstimator.designEffect(effects);
        Map<String, Factor> exporters =
                SavingEstimator.estimate(
                                fleet, effects, _ -> new FleetTraffic.Unknown("not needed"))
                        .stream()
                        .flatMap(each -> each.exporters().stream())
                        .filter(each ->
                                Math.min(each.before().records(), each.after().records())
                                        >= MIN_RECORDS)
                        .collect(
                                Collectors.toMap(
                                        SavingEstimate.Exporter::id,
                                        each -> factor(each, designEffect)));
        FlowSignal signal = FlowSignal.parse(effects.getFirst().signal().text()).orElseThrow();
        var topology = new PipelineTopology(replay.after());
        String pipeline = replay.sample().pipeline();
        List<String> changed = replay.measurableProcessors();
        if (changed.size() == 1
                && Set.copyOf(exporters.values()).size() == 1
                && decidesAlone(changed.getFirst(), pipeline, topology)) {
            return Map.of(
                    new ComponentSignal(
                            new ComponentRef(FlowComponentKind.PROCESSOR, changed.getFirst()),
                            signal),
                    exporters.values().iterator().next());
        }
        Map<ComponentSignal, Factor> factors = new TreeMap<>();
        exporters.forEach((id, factor) -> {
            if (topology.sharing(pipeline, id).isEmpty()) {
                factors.put(
                        new ComponentSignal(
                                new ComponentRef(FlowComponentKind.EXPORTER, id), signal),
                        factor);
            }
        });
        return factors;
    }

    private static Factor factor(SavingEstimate.Exporter exporter, double designEffect) {
        double before = (double) exporter.before().records();
        double after = (double) exporter.after().records();
        return new Factor(
                after / before, shortfall(after / before, Math.min(before, after) / designEffect));
    }

    /** Whether the exporters get what it passes on: no filter or connector follows it. */
    private static boolean decidesAlone(
            String processor, String pipeline, PipelineTopology topology) {
        return topology.pipelines().stream()
                        .filter(each ->
                                OtlpSignal.ofPipeline(each).equals(OtlpSignal.ofPipeline(pipeline))
                                        && topology.listed(each, "processors").contains(processor))
                        .toList()
                        .equals(List.of(pipeline))
                && topology.downstream(pipeline).size() == 1
                && topology.listed(pipeline, "processors").stream()
                        .dropWhile(id -> !id.equals(processor))
                        .skip(1)
                        .noneMatch(id ->
                                Set.of("filter", "tailsampling").contains(IsolationRules.type(id)));
    }
}
