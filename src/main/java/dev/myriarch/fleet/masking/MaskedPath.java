package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One way from a receiver to an exporter, with the masking processors on it. Pure. */
record MaskedPath(String receiver, List<Pipeline> pipelines, String exporter) {
    /** Connectors multiply the paths. */
    static final int MAX_PATHS = 2_000;

    /** These connectors pass items on as they are; the others can feed any signal. */
    private static final Set<String> FORWARDERS =
            Set.of("forward", "routing", "failover", "roundrobin", "round_robin");

    /** Without those that end in {@code nop}. Empty if there are too many, as in a cycle. */
    static Optional<List<MaskedPath>> all(MaskingOutline config) {
        List<MaskedPath> found = new ArrayList<>();
        for (Pipeline first : config.pipelines()) {
            first.receivers().stream()
                    .distinct()
                    .filter(each -> !config.connectors().contains(each) && !isNop(each))
                    .forEach(each -> new MaskedPath(each, List.of(), "").extend(first, found));
        }
        for (int next = 0; next < found.size() && found.size() <= MAX_PATHS; next++) {
            MaskedPath path = found.get(next);
            if (config.connectors().contains(path.exporter)) {
                config.pipelines().stream()
                        .filter(path::feeds)
                        .forEach(each -> path.extend(each, found));
            }
        }
        return Optional.of(found)
                .filter(_ -> found.size() <= MAX_PATHS)
                .map(_ ->
                        found.stream()
                                .filter(each -> !config.connectors().contains(each.exporter))
                                .toList());
    }

    private void extend(Pipeline pipeline, List<MaskedPath> found) {
        List<Pipeline> longer = Stream.concat(pipelines.stream(), Stream.of(pipeline)).toList();
        pipeline.exporters().stream()
                .distinct()
                .filter(each -> !isNop(each))
                .takeWhile(_ -> found.size() <= MAX_PATHS)
                .forEach(each -> found.add(new MaskedPath(receiver, longer, each)));
    }

    private boolean feeds(Pipeline next) {
        return next.receivers().contains(exporter)
                && (next.signal().equals(pipelines.getLast().signal())
                        || !FORWARDERS.contains(type(exporter)));
    }

    private static boolean isNop(String id) {
        return type(id).equals("nop");
    }

    static String type(String id) {
        int slash = id.indexOf('/');
        return slash < 0 ? id : id.substring(0, slash);
    }

    /** Under the name that current collectors use. */
    String receiverType() {
        return ComponentAliases.presentName(ComponentKind.RECEIVER, type(receiver));
    }

    /** From the receiver's to the exporter's. */
    List<FlowSignal> signals() {
        return pipelines.stream()
                .map(each -> FlowSignal.parse(each.signal()).orElseThrow())
                .distinct()
                .toList();
    }

    List<String> masks(FlowSignal signal) {
        return pipelines.stream()
                .filter(each -> each.signal().equals(signal.text()))
                .flatMap(each -> each.processors().stream())
                .toList();
    }

    boolean hasPipelinesOf(MaskedPath other) {
        return names().equals(other.names());
    }

    private List<String> names() {
        return pipelines.stream().map(Pipeline::id).toList();
    }
}
