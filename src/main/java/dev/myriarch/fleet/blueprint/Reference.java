package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An element of a blueprint's {@code sources} or {@code destinations}, as it is written.
 *
 * @param name unique in the blueprint and its parents
 * @param arguments the entries of {@code with}; none is a template
 * @param ids IDs that the entry's components have instead of their default ones
 * @param positions by field, such as {@code pipelines} or {@code with.endpoint}
 */
public record Reference(
        Role role,
        String entry,
        String name,
        List<String> pipelines,
        Map<String, Value> arguments,
        List<String> ids,
        boolean hostSecrets,
        Origin origin,
        Map<String, Origin> positions) {
    /** In a blueprint and its parents together. */
    public static final int MAX_PER_CHAIN = 100;

    /** In all blueprints of a revision. */
    public static final int MAX_PER_REVISION = 2_000;

    public Reference {
        pipelines = List.copyOf(pipelines);
        arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
        ids = List.copyOf(ids);
        positions = Map.copyOf(positions);
    }

    /** A counter is a destination. */
    public enum Role implements LowerCaseEnum {
        SOURCE,
        DESTINATION;

        /** The list in a blueprint's {@code spec}. */
        public String field() {
            return text() + "s";
        }
    }

    /** The YAML mapping, without the fields that have their defaults. */
    public Value.Mapping fields() {
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("use", Value.of(entry));
        if (!name.equals(entry)) {
            fields.put("name", Value.of(name));
        }
        fields.put("pipelines", Value.ofTexts(pipelines));
        if (!ids.isEmpty()) {
            fields.put("id", ids.size() == 1 ? Value.of(ids.getFirst()) : Value.ofTexts(ids));
        }
        if (hostSecrets) {
            fields.put("hostSecrets", Value.of(true));
        }
        if (!arguments.isEmpty()) {
            fields.put("with", new Value.Mapping(arguments));
        }
        return new Value.Mapping(fields);
    }

    /** Where a field is, or the reference if the field is omitted. */
    public Origin at(String field) {
        return positions.getOrDefault(field, origin);
    }

    /**
     * The origin of a fragment that it generates: its own line, and a path that tells fragments
     * apart.
     */
    public Origin originOf(String fragment) {
        return origin.at(origin.line(), origin.column(), origin.path() + "#" + fragment);
    }

    /** Whether a value is part of a fragment that it generates. */
    public boolean generates(Origin value) {
        return value.object().equals(origin.object())
                && value.path().startsWith(origin.path() + "#");
    }

    public Finding error(String field, String message) {
        return Finding.error(IssueCode.INVALID_REFERENCE, at(field), message);
    }
}
