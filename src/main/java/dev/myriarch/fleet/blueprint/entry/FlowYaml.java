package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Writes values as YAML on one line. Pure. */
public final class FlowYaml {
    private FlowYaml() {}

    public static String yaml(Value value) {
        if (value instanceof Value.Sequence(var elements)) {
            return elements.stream()
                    .map(FlowYaml::flowElement)
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        String text = new String(CanonicalYaml.write(value), StandardCharsets.UTF_8).strip();
        // The reader reports wrong columns behind YAML's own escapes for line separators.
        return (text + (value instanceof Value.Text(String own) ? own : "")).matches("(?s).*\\R.*")
                ? Json.write(value)
                : text;
    }

    public static String flowElement(String text) {
        return flowElement(Value.of(text));
    }

    /** Between brackets, more characters have a meaning than elsewhere. */
    private static String flowElement(Value element) {
        String text = yaml(element);
        return (text.matches("[\\w./*-]+") || text.startsWith("'") || text.startsWith("\""))
                ? text
                : "'" + text.replace("'", "''") + "'";
    }
}
