package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * An element of a blueprint's {@code steps}, as it is written.
 *
 * @param name unique in its pipeline; without {@code use}, the ID of the processor to run
 * @param inputs the entries of {@code with}, and {@code source} and {@code where}
 * @param hostSecrets whether the entry's secrets are host secrets instead of variables
 * @param before the name of an inherited step
 */
public record Step(
        String pipeline,
        String name,
        Optional<Use> use,
        Map<String, Argument> inputs,
        boolean hostSecrets,
        Optional<Template> when,
        Optional<String> before,
        Origin origin) {
    /** In a blueprint and its parents together. */
    public static final int MAX_STEPS = 200;

    /** The arguments that are written beside {@code with}. */
    public static final List<String> LIMITS = List.of("source", "where");

    public Step {
        inputs = Collections.unmodifiableMap(new LinkedHashMap<>(inputs));
    }

    /** A version of a catalogue entry. */
    public record Use(String entry, int version) {
        @Override
        public String toString() {
            return entry + "@" + version;
        }
    }

    /**
     * @param written with a template as its source text
     */
    public record Argument(Value written, ConfigNode node, boolean hasTemplate) {}

    /** The written value of each input. */
    public Map<String, Value> arguments() {
        Map<String, Value> values = new LinkedHashMap<>();
        inputs.forEach((key, argument) -> values.put(key, argument.written()));
        return values;
    }

    /** The inputs whose values are known only in a rendering. */
    public Set<String> templated() {
        return inputs.entrySet().stream()
                .filter(each -> each.getValue().hasTemplate())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    void forEachTemplate(BiConsumer<Template, Origin> action) {
        when.ifPresent(condition -> action.accept(condition, origin));
        forEachArgumentTemplate(action);
    }

    public void forEachArgumentTemplate(BiConsumer<Template, Origin> action) {
        inputs.values().forEach(each -> Chain.forEachTemplate(each.node(), action));
    }

    public Finding error(String message) {
        return Finding.error(IssueCode.INVALID_STEP, origin, message);
    }
}
