package dev.myriarch.myrctl.pipeline;

import dev.myriarch.myrctl.pipeline.SampleEffect.Amount;
import java.util.List;
import java.util.Optional;

/**
 * What a change probably does to the volume of one pipeline of a fleet.
 *
 * @param exporters those whose data changes
 * @param isPartial whether the change has an effect that the sample cannot show
 * @param notes limits of the estimate, a sentence each
 */
public record SavingEstimate(
        String fleet,
        String pipeline,
        Basis basis,
        List<Exporter> exporters,
        boolean isPartial,
        List<String> notes) {
    /**
     * @param agents that report rates; 0 if that is not known
     */
    record Basis(
            List<String> tests,
            List<String> hosts,
            boolean isProcessed,
            Amount sample,
            long agents) {}

    /**
     * @param before what it gets of the sample
     * @param rates empty when only the share is known
     */
    record Exporter(String id, Amount before, Amount after, Optional<Rates> rates) {}

    /**
     * Bytes per second from this pipeline, in the whole fleet.
     *
     * @param isUpperLimit whether both may be lower by the same factor
     */
    record Rates(double before, double after, boolean isUpperLimit) {}
}
