package dev.myriarch.myrctl.edit.save;

import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.edit.draft.FleetRendering;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.pipeline.SampleFactors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the preview's records say about the volume at one component.
 *
 * @param factor empty if they do not decide it
 * @param basis the counts, or why there is no factor
 * @param shortfall how many times as many records the factor needs; 1 if it has enough
 */
record MeasuredFactor(Optional<Double> factor, String basis, int shortfall) {
    /** The canary analysis tolerates 5 % undeclared, and cannot prove a smaller declared step. */
    private static final double NEGLIGIBLE = 0.03;

    private static final int STANDARD_DEVIATIONS = 3;

    MeasuredFactor(Optional<Double> factor, String basis) {
        this(factor, basis, 1);
    }

    private record Counts(long in, long out) {
        double share() {
            return (double) out / in;
        }
    }

    /** The steps of one configuration that records have reached. */
    private record Run(FleetRendering rendering, List<SampleRuns.Step> steps) {
        static Run of(FleetRendering rendering, SampleRuns runs) {
            try {
                return new Run(
                        rendering,
                        runs.counts(rendering.config()).stream()
                                .filter(each -> each.in() > 0)
                                .toList());
            } catch (PipelineException e) {
                // As for records of a source that only the other side has. Its factors stay
                // unknown.
                return new Run(rendering, List.of());
            }
        }

        Set<String> pipelines(ComponentSignal key) {
            return rendering.pipelines().keySet().stream()
                    .filter(each ->
                            signal(each).equals(Optional.of(key.signal()))
                                    && rendering.processors(each).contains(key.component().id()))
                    .collect(Collectors.toSet());
        }

        /** Empty unless the records have passed the processor in all of its pipelines. */
        Optional<Counts> counts(ComponentSignal key) {
            List<SampleRuns.Step> own =
                    steps.stream()
                            .filter(each ->
                                    key(
                                                    FlowComponentKind.PROCESSOR,
                                                    each.processor(),
                                                    each.pipeline())
                                            .equals(key))
                            .toList();
            return Optional.of(
                            new Counts(
                                    own.stream().mapToLong(SampleRuns.Step::in).sum(),
                                    own.stream().mapToLong(SampleRuns.Step::out).sum()))
                    .filter(_ ->
                            own.stream()
                                    .map(SampleRuns.Step::pipeline)
                                    .toList()
                                    .containsAll(pipelines(key)));
        }

        long received() {
            return steps.stream().mapToLong(SampleRuns.Step::in).max().orElse(0);
        }
    }

    /**
     * For each processor that the records reach, and for a receiver that joins their lines
     * differently.
     */
    static Map<ComponentSignal, MeasuredFactor> all(
            FleetRendering old, FleetRendering next, SampleRuns runs) {
        Run before = Run.of(old, runs);
        Run after = Run.of(next, runs);
        Map<ComponentSignal, MeasuredFactor> factors = new TreeMap<>();
        Stream.concat(before.steps.stream(), after.steps.stream())
                .map(each -> key(FlowComponentKind.PROCESSOR, each.processor(), each.pipeline()))
                .distinct()
                .forEach(key ->
                        ofProcessor(key, before, after).ifPresent(each -> factors.put(key, each)));
        List<String> receivers =
                old.config().at("receivers").entriesOrEmpty().keySet().stream()
                        .filter(id ->
                                !old.config()
                                        .at("receivers")
                                        .at(id)
                                        .at("operators")
                                        .equals(
                                                next.config()
                                                        .at("receivers")
                                                        .at(id)
                                                        .at("operators")))
                        .toList();
        if (before.received() != after.received()
                && Math.min(before.received(), after.received()) > 0) {
            String basis =
                    "%d records instead of %d".formatted(after.received(), before.received());
            MeasuredFactor joined =
                    receivers.size() == 1
                            ? of(
                                    (double) after.received() / before.received(),
                                    Math.min(before.received(), after.received()),
                                    basis)
                            : new MeasuredFactor(
                                    Optional.empty(),
                                    basis + ", from one of several changed receivers");
            receivers.forEach(
                    id -> factors.put(key(FlowComponentKind.RECEIVER, id, "logs"), joined));
        }
        if (factors.values().stream()
                        .mapToDouble(each -> Math.abs(each.factor.orElse(1.0) - 1))
                        .sum()
                <= NEGLIGIBLE) {
            factors.replaceAll(
                    (_, each) -> new MeasuredFactor(each.factor.map(_ -> 1.0), each.basis));
        }
        return factors;
    }

    private static Optional<MeasuredFactor> ofProcessor(
            ComponentSignal key, Run before, Run after) {
        if (before.counts(key).isEmpty() || after.counts(key).isEmpty()) {
            return Optional.empty();
        }
        Counts first = before.counts(key).orElseThrow();
        Counts second = after.counts(key).orElseThrow();
        // A pipeline without the processor passes everything on.
        Counts old = first.in == 0 ? new Counts(second.in, second.in) : first;
        Counts next = second.in == 0 ? new Counts(first.in, first.in) : second;
        String basis =
                "%d of %d records pass, before %d of %d"
                        .formatted(next.out, next.in, old.out, old.in);
        double factor = next.share() / old.share();
        Value settings = settings(after.rendering, key);
        boolean isChance =
                isRandom(settings)
                        && settings.equals(settings(before.rendering, key))
                        && Math.abs(factor - 1)
                                <= STANDARD_DEVIATIONS * Math.sqrt(1.0 / old.out + 1.0 / next.out);
        return Optional.of(
                isChance || next.out * old.in == old.out * next.in
                        ? new MeasuredFactor(Optional.of(1.0), basis)
                        : of(factor, Math.min(old.out, next.out), basis));
    }

    /**
     * @param records that pass, on the side with fewer
     */
    static MeasuredFactor of(double factor, long records, String basis) {
        return records >= SampleFactors.MIN_RECORDS
                ? new MeasuredFactor(
                        Optional.of(factor),
                        basis,
                        SampleFactors.shortfall(factor, (double) records))
                : new MeasuredFactor(
                        Optional.empty(),
                        "%s; a factor needs %d that pass"
                                .formatted(basis, SampleFactors.MIN_RECORDS));
    }

    /** As {@code sample-logs} is. */
    static boolean isRandom(Value settings) {
        return Json.write(settings).contains("UUID()");
    }

    static Value settings(FleetRendering rendering, ComponentSignal key) {
        return rendering.config().at(key.component().kind().text() + "s").at(key.component().id());
    }

    private static ComponentSignal key(FlowComponentKind kind, String id, String pipeline) {
        return new ComponentSignal(new ComponentRef(kind, id), signal(pipeline).orElseThrow());
    }

    private static Optional<FlowSignal> signal(String pipeline) {
        return FlowSignal.parse(pipeline.split("/", 2)[0]);
    }
}
