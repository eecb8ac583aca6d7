package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the paths on which data avoids a required processor. A path starts at a receiver and
 * follows connectors. If it has a pipeline of a required signal, one such pipeline must list the
 * processor. Takes time linear in the size of the pipelines. Immutable.
 */
public final class UnprocessedPaths {
    /** Any other connector may turn each signal into every other. */
    private static final Set<String> KEEP_SIGNAL =
            Set.of("forward", "routing", "failover", "roundrobin", "round_robin");

    private final RequiredProcessor required;
    private final Pipelines pipelines;

    /** For each step, the one before it on a shortest path; itself at the start. */
    private final Map<Step, Step> previous = new HashMap<>();

    /**
     * Data leaves this pipeline without having passed the processor.
     *
     * @param isRequired whether it has been in a pipeline of a required signal
     */
    private record Step(String pipeline, boolean isRequired) {}

    /**
     * @param signal empty for a connector that can change it
     */
    private record Link(String connector, String signal) {
        static Link of(String connector, String pipeline) {
            return new Link(
                    connector,
                    KEEP_SIGNAL.contains(connector.split("/", 2)[0])
                            ? pipeline.split("/", 2)[0]
                            : "");
        }
    }

    public UnprocessedPaths(Value config, RequiredProcessor required) {
        this.required = required;
        // A user can write a pipeline that looks generated, so none is exempt.
        this.pipelines = Pipelines.withGenerated(config);
        search();
    }

    private void search() {
        Map<Link, List<String>> receiving = new HashMap<>();
        Deque<Step> open = new ArrayDeque<>();
        for (String pipeline : pipelines.ids()) {
            if (required.appliesTo(pipeline)
                    && !Collections.disjoint(
                            pipelines.get(pipeline).processors(), required.ids())) {
                continue;
            }
            Step start = new Step(pipeline, required.appliesTo(pipeline));
            for (String receiver : pipelines.get(pipeline).receivers()) {
                if (pipelines.isConnector(receiver)) {
                    receiving
                            .computeIfAbsent(Link.of(receiver, pipeline), _ -> new ArrayList<>())
                            .add(pipeline);
                } else if (previous.putIfAbsent(start, start) == null) {
                    open.add(start);
                }
            }
        }
        Set<Map.Entry<Link, Boolean>> followed = new HashSet<>();
        while (!open.isEmpty()) {
            Step from = open.remove();
            for (String exporter : pipelines.get(from.pipeline()).exporters()) {
                Link link = Link.of(exporter, from.pipeline());
                if (!followed.add(Map.entry(link, from.isRequired()))) {
                    continue;
                }
                for (String pipeline : receiving.getOrDefault(link, List.of())) {
                    Step next =
                            new Step(pipeline, from.isRequired() || required.appliesTo(pipeline));
                    if (previous.putIfAbsent(next, from) == null) {
                        open.add(next);
                    }
                }
            }
        }
    }

    /** Whether data leaves the pipeline that must still pass the processor. */
    public boolean leaves(String pipeline) {
        return previous.containsKey(new Step(pipeline, true));
    }

    /** The pipelines that give such data to a destination, each with its first one. */
    Map<String, String> exports() {
        Map<String, String> exports = new LinkedHashMap<>();
        for (String pipeline : pipelines.ids()) {
            if (leaves(pipeline)) {
                pipelines.get(pipeline).exporters().stream()
                        .filter(pipelines::isDestination)
                        .findFirst()
                        .ifPresent(id -> exports.put(pipeline, id));
            }
        }
        return exports;
    }

    /** The pipelines from a receiver to one that such data {@link #leaves}. */
    List<String> pathTo(String pipeline) {
        Set<Step> steps = new LinkedHashSet<>();
        Step step = new Step(pipeline, true);
        while (steps.add(step)) {
            step = previous.getOrDefault(step, step);
        }
        return steps.stream().map(Step::pipeline).toList().reversed();
    }
}
