package dev.myriarch.fleet.blueprint.collector;

import dev.myriarch.lib.base.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
        Map<String, Value> pipelines = config.at("service").at("pipelines").entriesOrEmpty();
        Set<String> reached = new LinkedHashSet<>();
        Set<String> followed = new HashSet<>();
        Deque<String> sources = new ArrayDeque<>(List.of(origin));
        while (!sources.isEmpty()) {
            String source = sources.remove();
            pipelines.forEach((name, pipeline) -> {
                List<String> all = pipeline.at("processors").textsOrEmpty();
                int start = all.indexOf(source) + 1;
                if (!FieldCheck.type(name).equals(signal)
                        || (start == 0
                                && !pipeline.at("receivers").textsOrEmpty().contains(source))) {
                    return;
                }
                List<String> passed = all.stream().skip(start).takeWhile(ends.negate()).toList();
                reached.addAll(passed);
                if (start + passed.size() == all.size()) {
                    for (String id : pipeline.at("exporters").textsOrEmpty()) {
                        reached.add(id);
                        if (hasType(id, "forward") && followed.add(id)) {
                            sources.add(id);
                        }
                    }
                }
            });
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
