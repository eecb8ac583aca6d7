package dev.myriarch.released;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A YAML or JSON document with JSON Schemas, which it turns into snapshot entries. */
record SchemaDocument(Map<String, Object> root) {
    private static final List<String> COPIED =
            List.of(
                    "format",
                    "minimum",
                    "maximum",
                    "minLength",
                    "maxLength",
                    "minItems",
                    "maxItems");

    static SchemaDocument parse(String text) {
        return new SchemaDocument(
                map(new Load(LoadSettings.builder().build()).loadFromString(text)));
    }

    /** Adds the value that {@code schema} describes, and all its fields and elements. */
    void add(
            Snapshot snapshot,
            String name,
            @Nullable Object schema,
            Direction direction,
            boolean required) {
        new Walk(this, snapshot, direction, new HashSet<>()).add(name, schema, required);
    }

    /**
     * @param enclosing references that are being expanded; a recursive schema stops at them
     */
    private record Walk(
            SchemaDocument document,
            Snapshot snapshot,
            Direction direction,
            Set<Object> enclosing) {
        void add(String name, @Nullable Object node, boolean required) {
            if (isDeprecated(node)) {
                return;
            }
            Map<String, Object> schema = document.resolve(node);
            snapshot.add(name, attributes(schema, required));
            Object reference = map(node).get("$ref");
            if (reference != null && !enclosing.add(reference)) {
                return;
            }
            List<?> requiredFields = list(schema.get("required"));
            map(schema.get("properties"))
                    .forEach((field, type) ->
                            add(name + "." + field, type, requiredFields.contains(field)));
            if (schema.containsKey("items")) {
                add(name + "[]", schema.get("items"), false);
            }
            if (schema.get("additionalProperties") instanceof Map<?, ?> values) {
                add(name + ".*", values, false);
            }
            enclosing.remove(reference);
        }

        private Map<String, String> attributes(Map<String, Object> schema, boolean required) {
            Map<String, String> attributes = direction.attributes(required);
            if (schema.get("enum") instanceof List<?> values) {
                attributes.put("enum", set(values));
                attributes.put("type", "string");
            }
            Object type = schema.get("type");
            if (type != null) {
                attributes.put("type", set(type instanceof List<?> types ? types : List.of(type)));
            }
            COPIED.stream()
                    .filter(schema::containsKey)
                    .forEach(key -> attributes.put(key, String.valueOf(schema.get(key))));
            if (direction == Direction.INPUT && schema.get("default") != null) {
                attributes.put(Snapshot.DEFAULT, String.valueOf(schema.get("default")));
            }
            return attributes;
        }
    }

    /** The node, or the one that its {@code $ref} points to. */
    Map<String, Object> resolve(@Nullable Object node) {
        if (!(map(node).get("$ref") instanceof String reference)) {
            return map(node);
        }
        Map<String, Object> found = root;
        for (String part : reference.substring("#/".length()).split("/")) {
            found = map(found.get(part));
        }
        return found;
    }

    static boolean isDeprecated(@Nullable Object node) {
        return Boolean.TRUE.equals(map(node).get("deprecated"));
    }

    /** The value of an attribute that is a set. Null is left out: it means a missing value. */
    static String set(Collection<?> members) {
        return members.stream()
                .map(String::valueOf)
                .filter(member -> !member.equals("null"))
                .sorted()
                .collect(Collectors.joining(Snapshot.SEPARATOR));
    }

    @SuppressWarnings("unchecked")
    static Map<String, Object> map(@Nullable Object node) {
        return node == null ? Map.of() : (Map<String, Object>) node;
    }

    static List<?> list(@Nullable Object node) {
        return node == null ? List.of() : (List<?>) node;
    }
}
