package dev.myriarch.app.alias.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** An OpenAPI document, to check responses against. */
record Contract(Value document) {
    private static final Map<String, String> TYPES =
            Map.of(
                    "string", "string", "integer", "int", "boolean", "bool", "array", "list",
                    "object", "map");

    static Contract read(String file) {
        try {
            return new Contract(
                    YamlReader.read(Files.readString(Path.of(file)), YamlLimits.defaults())
                            .getFirst()
                            .toValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }

    /** The last segment of a reference; empty for any other node. */
    static String referenced(Value node) {
        return text(node.at("$ref")).replaceFirst(".*/", "");
    }

    Value resolve(Value node) {
        String reference = text(node.at("$ref"));
        return reference.isEmpty()
                ? node
                : Bodies.at(document, reference.substring(2).replace('/', '.'));
    }

    static Value responseSchema(Value operation) {
        return Bodies.at(operation, "responses.200.content.application/json.schema");
    }

    /** Checks required fields and types at every depth. Further fields are allowed. */
    void check(String method, String pattern, Value body) {
        Value schema =
                responseSchema(
                        document.at("paths").at(pattern).at(method.toLowerCase(Locale.ROOT)));
        assertThat(Bodies.isPresent(schema))
                .as("%s %s is in the contract", method, pattern)
                .isTrue();
        check(schema, body, pattern);
    }

    private void check(Value node, Value value, String where) {
        Value schema = resolve(node);
        String type = TYPES.get(text(schema.at("type")));
        if (type == null) {
            return;
        }
        assertThat(value.typeName()).as(where).isEqualTo(type);
        for (String required : schema.at("required").textsOrEmpty()) {
            assertThat(value.entriesOrEmpty()).as(where).containsKey(required);
        }
        value.elementsOrEmpty()
                .forEach(element -> check(schema.at("items"), element, where + "[]"));
        value.entriesOrEmpty()
                .forEach((name, field) ->
                        check(
                                schema.at("properties")
                                        .entriesOrEmpty()
                                        .getOrDefault(name, schema.at("additionalProperties")),
                                field,
                                where + "." + name));
    }
}
