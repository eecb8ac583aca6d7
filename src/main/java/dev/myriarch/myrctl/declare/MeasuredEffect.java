package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.DiffFactors;
import dev.myriarch.delivery.rollout.expectation.SampleRange;
import dev.myriarch.delivery.rollout.expectation.SampleRange.Counts;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.myrctl.pipeline.Replay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What samples say about the volume at one component.
 *
 * @param before the component's settings without the change
 */
public record MeasuredEffect(List<Counts> samples, Value before, Value after) {
    /**
     * The relative change that is ignored at a component with unchanged settings. The canary
     * analysis tolerates 5 % undeclared.
     */
    private static final double NEGLIGIBLE = 0.03;

    private static final int STANDARD_DEVIATIONS = 3;

    public MeasuredEffect {
        samples = List.copyOf(samples);
    }

    /** The records that enter and leave a component. */
    private record Flow(long in, long out) {}

    /**
     * For each processor that the records reach, and each receiver that reads them as lines.
     *
     * @param passed the processors whose work is already in the sample
     */
    public static Map<ComponentSignal, MeasuredEffect> all(
            Replay before, Replay after, Set<String> passed) {
        Map<ComponentSignal, Flow> old = flows(before, after);
        Map<ComponentSignal, Flow> next = flows(after, before);
        Map<ComponentSignal, MeasuredEffect> effects = new TreeMap<>();
        boolean isIncomplete =
                next.keySet().stream()
                        .filter(key -> key.component().kind() == FlowComponentKind.RECEIVER)
                        .anyMatch(key ->
                                lacksFiles(
                                        settings(before.config(), key),
                                        settings(after.config(), key)));
        Stream.concat(old.keySet().stream(), next.keySet().stream())
                .distinct()
                .filter(key -> !passed.contains(key.component().id()))
                .forEach(key -> {
                    Optional<Flow> first = flow(key, before, old, after, next);
                    Optional<Flow> second = flow(key, after, next, before, old);
                    Value earlier = settings(before.config(), key);
                    Value later = settings(after.config(), key);
                    // If the sample lacks files, the effect at later unchanged filters is unknown
                    // too.
                    boolean isUnknown =
                            key.component().kind() == FlowComponentKind.RECEIVER
                                    ? lacksFiles(earlier, later)
                                    : isIncomplete && earlier.equals(later);
                    if (first.isPresent() && second.isPresent() && !isUnknown) {
                        var counts =
                                new Counts(
                                        Math.round(
                                                (double) first.get().out
                                                        / first.get().in
                                                        * second.get().in),
                                        second.get().out);
                        boolean isNoise =
                                earlier.equals(later)
                                        && isNoise(
                                                counts,
                                                DiffFactors.isSampler(key.component().id(), later));
                        effects.put(
                                key,
                                new MeasuredEffect(
                                        List.of(
                                                isNoise
                                                        ? new Counts(counts.after(), counts.after())
                                                        : counts),
                                        earlier,
                                        later));
                    }
                });
        return effects;
    }

    /**
     * Whether the receiver may now read files that no sample has, or choose them by age or order.
     */
    private static boolean lacksFiles(Value before, Value after) {
        return !globs(before, "include").containsAll(globs(after, "include"))
                || !globs(after, "exclude").containsAll(globs(before, "exclude"))
                || Stream.of("exclude_older_than", "ordering_criteria")
                        .anyMatch(each -> !before.at(each).equals(after.at(each)));
    }

    private static List<Value> globs(Value receiver, String setting) {
        Value globs = receiver.at(setting);
        return globs instanceof Value.Text ? List.of(globs) : globs.elementsOrEmpty();
    }

    private static boolean isNoise(Counts counts, boolean isSampler) {
        double chance =
                isSampler
                        ? STANDARD_DEVIATIONS * Math.sqrt((double) counts.before() + counts.after())
                        : 0;
        return Math.abs(counts.after() - counts.before())
                <= Math.max(chance, NEGLIGIBLE * counts.before());
    }

    /**
     * Counts only the pipelines that both replays have, because a new one has no earlier volume.
     * The one behind a counter has: it takes over the destinations of another.
     */
    private static Map<ComponentSignal, Flow> flows(Replay replay, Replay other) {
        Set<String> common = Pipelines.forReplay(other.config()).ids();
        Map<ComponentSignal, Flow> flows = new TreeMap<>();
        for (Replay.Step step : replay.steps()) {
            if (step.section().equals("exporters")
                    || step.notRun().isPresent()
                    || step.before().isEmpty()
                    || !(common.contains(step.pipeline())
                            || step.pipeline().endsWith(ExportNames.AFTER_COUNT))) {
                continue;
            }
            boolean isReceiver = step.section().equals("receivers");
            var component =
                    new ComponentRef(
                            isReceiver ? FlowComponentKind.RECEIVER : FlowComponentKind.PROCESSOR,
                            step.id());
            signal(step.pipeline())
                    .ifPresent(signal ->
                            flows.merge(
                                    new ComponentSignal(component, signal),
                                    new Flow(
                                            step.before().records().size(),
                                            step.after().records().size()),
                                    (one, next) ->
                                            isReceiver
                                                    ? one
                                                    : new Flow(
                                                            one.in + next.in, one.out + next.out)));
        }
        return flows;
    }

    /**
     * The component's flow in one replay. If that replay lacks the processor, a renamed one with
     * equal settings stands in; without one, all records count as passed.
     */
    private static Optional<Flow> flow(
            ComponentSignal key,
            Replay side,
            Map<ComponentSignal, Flow> own,
            Replay other,
            Map<ComponentSignal, Flow> others) {
        if (uses(side.config(), key) || key.component().kind() == FlowComponentKind.RECEIVER) {
            return Optional.ofNullable(own.get(key));
        }
        return own.entrySet().stream()
                .filter(each ->
                        each.getKey().signal() == key.signal()
                                && !uses(other.config(), each.getKey())
                                && settings(side.config(), each.getKey())
                                        .equals(settings(other.config(), key)))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() ->
                        Optional.ofNullable(others.get(key))
                                .map(each -> new Flow(each.in, each.in)));
    }

    private static boolean uses(Value config, ComponentSignal key) {
        return Pipelines.forReplay(config).stream()
                .filter(each -> each.signal().equals(key.signal().text()))
                .anyMatch(each -> each.listed(section(key)).contains(key.component().id()));
    }

    /**
     * The component's settings, or {@code false} if no pipeline uses it; null is a valid
     * definition.
     */
    private static Value settings(Value config, ComponentSignal key) {
        return uses(config, key)
                ? config.at(section(key)).at(key.component().id())
                : Value.of(false);
    }

    private static String section(ComponentSignal key) {
        return key.component().kind().text() + "s";
    }

    private static Optional<FlowSignal> signal(String pipeline) {
        return FlowSignal.parse(pipeline.split("/", 2)[0]);
    }

    /** Whether the component changes in the same way between two other configurations. */
    public boolean appliesTo(ComponentSignal key, Value old, Value next) {
        return !old.equals(next)
                && settings(old, key).equals(before)
                && settings(next, key).equals(after);
    }

    public MeasuredEffect plus(MeasuredEffect other) {
        return new MeasuredEffect(
                Stream.concat(samples.stream(), other.samples.stream()).toList(), before, after);
    }

    public Bounds bounds() {
        return SampleRange.of(samples);
    }

    public boolean hasEffect() {
        return !bounds().equals(Bounds.ONE);
    }

    /** The counts, for the author. */
    public String basis() {
        if (!hasEffect()) {
            return "no effect on the sample";
        }
        return samples.stream()
                        .map(each -> "%d instead of %d".formatted(each.after(), each.before()))
                        .collect(Collectors.joining(", ", "", " sampled records pass"))
                + (bounds().direction().isPresent()
                        ? "; a range needs a sample of " + SampleRange.MIN_RECORDS
                        : "");
    }
}
