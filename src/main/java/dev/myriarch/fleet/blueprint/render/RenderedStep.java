package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A step that applies to one rendering.
 *
 * @param blueprint the one that has the step
 * @param processors their IDs in running order; none for a step that runs in receivers
 * @param values the evaluated arguments with the defaults; not redacted
 */
public record RenderedStep(
        Step step, String blueprint, List<String> processors, Map<String, Value> values) {
    public RenderedStep {
        processors = List.copyOf(processors);
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** The step's layer name. The colon keeps it distinct from every fragment's name. */
    String layer() {
        return "%s#%s:%s".formatted(blueprint, step.pipeline(), step.name());
    }
}
