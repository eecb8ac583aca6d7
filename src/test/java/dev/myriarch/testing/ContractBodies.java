package dev.myriarch.testing;

import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The smallest request body that the contract allows for an operation. */
public final class ContractBodies {
    private static final Map<String, String> TEXTS = Map.of("version", "0.161.0");

    private final Map<?, ?> document;

    public ContractBodies() {
        try {
            document =
                    (Map<?, ?>)
                            new Load(LoadSettings.builder().build())
                                    .loadFromString(Files.readString(Path.of("api/openapi.yaml")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** JSON; an empty object where there is no body. */
    public String of(Operation operation) {
        Object schema =
                at(
                        document,
                        "paths",
                        operation.pattern(),
                        operation.method().toLowerCase(Locale.ROOT),
                        "requestBody",
                        "content",
                        "application/json",
                        "schema");
        return schema == null ? "{}" : value("", (Map<?, ?>) schema);
    }

    private static @Nullable Object at(Object from, String... keys) {
        Object current = from;
        for (String key : keys) {
            current = current instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return current;
    }

    private String value(String name, Map<?, ?> schema) {
        if (schema.get("$ref") instanceof String reference) {
            String target = reference.substring(reference.lastIndexOf('/') + 1);
            Object found = at(document, "components", "schemas", target);
            return value(name, (Map<?, ?>) Objects.requireNonNull(found));
        }
        if (schema.get("enum") instanceof List<?> choices) {
            return "\"" + choices.getFirst() + "\"";
        }
        return switch (String.valueOf(schema.get("type"))) {
            case "object" -> object(schema);
            case "array" -> "[]";
            case "integer", "number" -> "0";
            case "boolean" -> "true";
            default -> "\"" + TEXTS.getOrDefault(name, "text") + "\"";
        };
    }

    private String object(Map<?, ?> schema) {
        List<?> required = schema.get("required") instanceof List<?> names ? names : List.of();
        return required.stream()
                .map(Object::toString)
                .map(name -> {
                    Object property = at(schema, "properties", name);
                    return "\"%s\":%s"
                            .formatted(
                                    name,
                                    value(name, (Map<?, ?>) Objects.requireNonNull(property)));
                })
                .collect(Collectors.joining(",", "{", "}"));
    }
}
