package dev.myriarch.platform.gen;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A query parameter of an operation.
 *
 * @param fallback the value when it is absent
 */
public record Parameter(String name, Type type, Occurs occurs, Optional<String> fallback) {
    public Parameter {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(occurs, "occurs");
        Objects.requireNonNull(fallback, "fallback");
    }

    /** How often it may be there. */
    public enum Occurs {
        REQUIRED,
        OPTIONAL,
        REPEATED
    }

    /** The type and bounds of a parameter's value. */
    public sealed interface Type {}

    /** A text of bounded length, and one of {@code allowed} unless that is empty. */
    public record Text(int maxLength, List<String> allowed) implements Type {
        public Text {
            allowed = List.copyOf(allowed);
        }
    }

    /** A decimal integer in bounds. */
    public record Whole(long minimum, long maximum) implements Type {}
}
