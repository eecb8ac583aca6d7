package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Follows the items of one signal through pipelines and {@code forward} connectors. Pure. */
record PipelineWalk(Value config, String signal) {
    /**
     * The processors and exporters that the items reach.
     *
     * @param origin a receiver, a connector or a processor
     * @param ends whether the walk stops at a processor
     */
    Set<String> from(String origin, Predicate<String> ends) {
        List<Pipeline> pipelines =
                Pipelines.withGenerated(config).stream()
                        .filter(each -> each.signal().equals(signal))
                        .toList();
        Set<String> reached = new LinkedHashSet<>();
        Set<String> followed = new HashSet<>();
        Deque<String> sources = new ArrayDeque<>(List.of(origin));
        while (!sources.isEmpty()) {
            String source = sources.remove();
            for (Pipeline pipeline : pipelines) {
                List<String> all = pipeline.processors();
                int start = all.indexOf(source) + 1;
                if (start == 0 && !pipeline.receivers().contains(source)) {
                    continue;
                }
                List<String> passed = all.stream().skip(start).takeWhile(ends.negate()).toList();
                reached.addAll(passed);
                if (start + passed.size() == all.size()) {
                    for (String id : pipeline.exporters()) {
                        reached.add(id);
                        if (hasType(id, "forward") && followed.add(id)) {
                            sources.add(id);
                        }
                    }
                }
            }
        }
        return reached;
    }

    /**
     * @param type without underscores, so that a component's old and new name both match
     */
    static boolean hasType(String id, String type) {
        return FieldCheck.type(id).replace("_", "").equals(type);
    }
}
