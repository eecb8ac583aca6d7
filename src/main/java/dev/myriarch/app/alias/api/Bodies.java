package dev.myriarch.app.alias.api;

import dev.myriarch.lib.base.Value;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads and builds JSON bodies. {@link Value.Null} stands for an absent field. */
final class Bodies {
    private Bodies() {}

    /** The value at a dotted path. */
    static Value at(Value root, String path) {
        Value value = root;
        for (String key : path.split("\\.")) {
            value = value.at(key);
        }
        return value;
    }

    static boolean isPresent(Value value) {
        return !(value instanceof Value.Null);
    }

    static Value orEmptyText(Value value) {
        return isPresent(value) ? value : Value.of("");
    }

    static long number(Value value) {
        if (value instanceof Value.Int(BigInteger number)) {
            return number.longValueExact();
        }
        throw new IllegalStateException("expected an integer, got " + value.typeName());
    }

    static Builder object() {
        return new Builder();
    }

    /** Builds an object and leaves out absent fields. */
    static final class Builder {
        private final Map<String, Value> fields = new LinkedHashMap<>();

        Builder put(String name, Value value) {
            if (isPresent(value)) {
                fields.put(name, value);
            }
            return this;
        }

        Builder copy(Value source, String... names) {
            for (String name : names) {
                put(name, source.at(name));
            }
            return this;
        }

        Builder copyAll(Value source) {
            fields.putAll(source.entriesOrEmpty());
            return this;
        }

        Value build() {
            return new Value.Mapping(fields);
        }
    }
}
