package dev.myriarch.fleet.dataflow;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The figures of one collector, or the sum of several.
 *
 * @param components sorted; at most {@link #MAX_COMPONENTS}, exporters and receivers first
 * @param memoryBytes resident memory at the end of the period
 * @param cpu cores in use; in a {@link MetricsReport}, CPU seconds
 * @param bytes sorted; of one collector as it reported them, of several as {@link ByteTotals} adds
 *     them up. Empty unless a fleet has {@code selfTelemetry.bytes}
 */
public record FlowFigures(
        Map<ComponentSignal, ComponentFigures> components,
        double memoryBytes,
        double cpu,
        Map<ByteKey, ByteFigures> bytes) {
    /** Each signal of a component counts as one. */
    public static final int MAX_COMPONENTS = 256;

    /** A sum has a key for each component besides those of its signals. */
    static final int MAX_BYTE_KEYS = 2 * MAX_COMPONENTS;

    public static final FlowFigures NONE = new FlowFigures(Map.of(), 0, 0);

    public FlowFigures {
        components = SortedListMap.copyOf(components).limit(MAX_COMPONENTS);
        bytes = bytes.isEmpty() ? Map.of() : limited(bytes);
    }

    /** Without bytes. */
    public FlowFigures(
            Map<ComponentSignal, ComponentFigures> components, double memoryBytes, double cpu) {
        this(components, memoryBytes, cpu, Map.of());
    }

    private static Map<ByteKey, ByteFigures> limited(Map<ByteKey, ByteFigures> bytes) {
        if (bytes.size() <= MAX_BYTE_KEYS) {
            return SortedListMap.copyOf(bytes);
        }
        TreeMap<ByteKey, ByteFigures> sorted = new TreeMap<>(bytes);
        Iterator<ByteKey> last = sorted.descendingKeySet().iterator();
        while (sorted.size() > MAX_BYTE_KEYS) {
            if (!last.next().isTotal()) {
                last.remove();
            }
        }
        return SortedListMap.copyOf(sorted);
    }

    public FlowFigures withBytes(Map<ByteKey, ByteFigures> other) {
        return new FlowFigures(components, memoryBytes, cpu, other);
    }

    /** These figures with the memory and CPU of {@code other}. */
    public FlowFigures withResourcesOf(FlowFigures other) {
        return new FlowFigures(components, other.memoryBytes, other.cpu, bytes);
    }

    public ByteFigures bytesOf(ByteKey key) {
        return bytes.getOrDefault(key, ByteFigures.NONE);
    }

    public boolean hasBytes() {
        return !bytes.isEmpty() && bytes.values().stream().anyMatch(ByteFigures::isMeasured);
    }

    /** What the exporters of one collector queued; empty if none of them reports bytes. */
    public Optional<Double> sentBytes() {
        return bytes.entrySet().stream()
                .filter(entry -> entry.getKey().component().kind() == FlowComponentKind.EXPORTER)
                .map(entry -> entry.getValue().bytes())
                .reduce(Double::sum);
    }

    /** Zeros for a component that has no figures. */
    public ComponentFigures of(ComponentSignal key) {
        return components.getOrDefault(key, ComponentFigures.ZERO);
    }

    public static FlowFigures sum(Collection<FlowFigures> all) {
        List<Map<ComponentSignal, ComponentFigures>> components = new ArrayList<>();
        List<Map<ByteKey, ByteFigures>> bytes = new ArrayList<>();
        double memory = 0;
        double cpu = 0;
        for (FlowFigures each : all) {
            components.add(each.components);
            if (!each.bytes.isEmpty()) {
                bytes.add(each.bytes);
            }
            memory += each.memoryBytes;
            cpu += each.cpu;
        }
        return new FlowFigures(
                SortedListMap.union(components, ComponentFigures::plus),
                memory,
                cpu,
                SortedListMap.union(bytes, ByteFigures::plus));
    }

    public FlowFigures times(double factor) {
        return new FlowFigures(
                mapped((_, figures) -> figures.times(factor)),
                memoryBytes * factor,
                cpu * factor,
                mappedBytes((_, figures) -> figures.times(factor)));
    }

    /**
     * The components, without the figures of any {@link LossCounter} or {@link ContentCounters}.
     */
    public Map<ComponentSignal, ComponentFigures> ofRealComponents() {
        Map<ComponentSignal, ComponentFigures> real = new TreeMap<>(components);
        real.keySet().removeIf(key -> LossCounter.isKey(key) || key.component().isContentCounter());
        return real;
    }

    /** With all components of a kind summed under an empty ID. */
    public FlowFigures byKind() {
        Map<ComponentSignal, ComponentFigures> kinds = new HashMap<>();
        ofRealComponents()
                .forEach((key, figures) ->
                        kinds.merge(
                                new ComponentSignal(
                                        new ComponentRef(key.component().kind(), ""), key.signal()),
                                figures,
                                ComponentFigures::plus));
        Map<ByteKey, ByteFigures> totals = new HashMap<>(bytes);
        totals.keySet().removeIf(key -> !key.isTotal());
        return new FlowFigures(kinds, memoryBytes, cpu, totals);
    }

    /** False in the final report of a stopping collector, whose exporters have shut down. */
    public boolean hasQueues() {
        return components.values().stream()
                .anyMatch(each -> each.queueCapacity() > 0 || each.queueSize() > 0);
    }

    /** Items per second that the receivers accepted. */
    double received() {
        return components.entrySet().stream()
                .filter(entry -> entry.getKey().component().kind() == FlowComponentKind.RECEIVER)
                .mapToDouble(entry -> entry.getValue().accepted())
                .sum();
    }

    /** These rates of one collector with the queues and the memory of {@code latest}. */
    FlowFigures withGaugesOf(FlowFigures latest) {
        return new FlowFigures(
                mapped((key, figures) -> figures.withQueueOf(latest.of(key))),
                latest.memoryBytes,
                cpu,
                mappedBytes((_, figures) -> ByteFigures.of(figures.bytes())));
    }

    /** The growth of the counts since an earlier report. */
    FlowFigures since(FlowFigures earlier) {
        return new FlowFigures(
                mapped((key, figures) -> figures.since(earlier.of(key))),
                memoryBytes,
                ComponentFigures.growth(earlier.cpu, cpu),
                mappedBytes((key, figures) ->
                        ByteFigures.of(
                                ComponentFigures.growth(
                                        earlier.bytesOf(key).bytes(), figures.bytes()))));
    }

    /** These counts with the rejected items moved from sent to failed. */
    FlowFigures withRejected(List<RejectedItems> rejected) {
        if (rejected.isEmpty()) {
            return this;
        }
        Map<ComponentSignal, ComponentFigures> changed = new TreeMap<>(components);
        for (RejectedItems each : rejected) {
            changed.computeIfPresent(
                    each.exporter(), (_, figures) -> figures.withRejected(each.count()));
        }
        return new FlowFigures(changed, memoryBytes, cpu, bytes);
    }

    /**
     * These counts with items that exporters lost as failed, and without their share of the bytes.
     */
    FlowFigures withSilentLoss(Map<ComponentSignal, Double> lost) {
        if (lost.isEmpty()) {
            return this;
        }
        Map<ComponentSignal, ComponentFigures> changed = new TreeMap<>(components);
        lost.forEach((key, items) -> changed.put(key, of(key).withSilentLoss(items)));
        return new FlowFigures(
                changed,
                memoryBytes,
                cpu,
                mappedBytes((key, each) -> ByteFigures.of(each.bytes() * keptShare(key, lost))));
    }

    private double keptShare(ByteKey bytesKey, Map<ComponentSignal, Double> lost) {
        double kept = 0;
        double gone = 0;
        for (FlowSignal signal :
                bytesKey.signal().map(List::of).orElse(List.of(FlowSignal.values()))) {
            ComponentSignal key = new ComponentSignal(bytesKey.component(), signal);
            kept += of(key).sent() + of(key).lost();
            gone += lost.getOrDefault(key, 0.0);
        }
        return gone == 0 ? 1 : kept / (kept + gone);
    }

    private Map<ByteKey, ByteFigures> mappedBytes(
            BiFunction<ByteKey, ByteFigures, ByteFigures> change) {
        return bytes.isEmpty() ? bytes : SortedListMap.copyOf(bytes).mapValues(change);
    }

    private Map<ComponentSignal, ComponentFigures> mapped(
            BiFunction<ComponentSignal, ComponentFigures, ComponentFigures> change) {
        return SortedListMap.copyOf(components).mapValues(change);
    }
}
