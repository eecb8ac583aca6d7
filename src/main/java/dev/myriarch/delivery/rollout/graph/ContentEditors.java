package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.delivery.rollout.graph.Topology.Pipeline;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the components with which a change can alter what records contain. Pure. */
final class ContentEditors {
    private static final Set<String> NEUTRAL =
            Set.of("batch", "queue_batch", "memory_limiter", "forward");

    /** What a component does, whatever its name. */
    private record Definition(String type, Value settings) {}

    private ContentEditors() {}

    static List<ComponentRef> of(Topology before, Topology after) {
        Set<ComponentRef> editors = new TreeSet<>();
        for (Pipeline pipeline : after.pipelines()) {
            List<ComponentRef> next = steps(pipeline);
            List<ComponentRef> old =
                    before.pipeline(pipeline.name()).map(ContentEditors::steps).orElse(List.of());
            List<Definition> earlier = definitions(before, old);
            List<Definition> later = definitions(after, next);
            List<ComponentRef> differing =
                    Stream.concat(
                                    old.stream()
                                            .filter(each ->
                                                    !later.contains(definition(before, each))),
                                    next.stream()
                                            .filter(each ->
                                                    !earlier.contains(definition(after, each))))
                            .toList();
            boolean isReordered = differing.isEmpty() && !earlier.equals(later);
            editors.addAll(isReordered ? next : differing);
        }
        List<ComponentRef> running = GraphDiff.receivers(before);
        for (ComponentRef receiver : GraphDiff.receivers(after)) {
            Map<String, Value> earlier =
                    running.contains(receiver) ? parsing(before, receiver) : Map.of();
            if (!earlier.equals(parsing(after, receiver))) {
                editors.add(receiver);
            }
        }
        return List.copyOf(editors);
    }

    private static List<ComponentRef> steps(Pipeline pipeline) {
        return Stream.concat(pipeline.processors().stream(), pipeline.outputs().stream())
                .filter(each -> each.kind() != FlowComponentKind.EXPORTER)
                .filter(each -> !NEUTRAL.contains(Topology.type(each.id())))
                .toList();
    }

    private static List<Definition> definitions(Topology config, List<ComponentRef> components) {
        return components.stream().map(each -> definition(config, each)).toList();
    }

    private static Definition definition(Topology config, ComponentRef component) {
        return new Definition(Topology.presentType(component), config.settings(component));
    }

    private static Map<String, Value> parsing(Topology config, ComponentRef receiver) {
        return ReceiverSettings.affectingContents(config.settings(receiver));
    }
}
