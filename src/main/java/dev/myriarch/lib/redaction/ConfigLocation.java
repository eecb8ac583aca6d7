package dev.myriarch.lib.redaction;

import dev.myriarch.lib.redaction.DescribedLocation.Handling;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A location in a collector configuration, and whether the value there is a secret. The component's
 * description and the names of the enclosing keys decide. Immutable.
 */
public final class ConfigLocation {
    private enum Scope {
        OPEN,
        /**
         * The name is one of those that keys have; only a value that looks like a key is hidden.
         */
        DOUBTFUL,
        /** Headers of requests: most of them are there to carry a secret. */
        HEADERS,
        SECRET
    }

    private final Scope scope;
    private final DescribedLocation described;

    private ConfigLocation(Scope scope, DescribedLocation described) {
        this.scope = scope;
        this.described = described;
    }

    /** The configuration as a whole. */
    public static ConfigLocation root(DescribedLocation described) {
        return new ConfigLocation(Scope.OPEN, described);
    }

    /**
     * A pair that spells its name out, as processors and headers write it: {@code {key: site.id,
     * value: "0042", action: upsert}}, {@code {name: Authorization, value: …}}. The name is no
     * secret itself, and says whether the value is one.
     *
     * @param nameKey the key that holds the name
     */
    public record NamedPair(String nameKey, String name) {
        private static final Set<String> VALUES =
                Set.of("value", "action", "default_value", "from_context", "from_attribute");

        /**
         * @param keys of a mapping
         * @param text the text below a key, if it is one
         */
        public static Optional<NamedPair> of(
                Set<String> keys, Function<String, Optional<String>> text) {
            if (Collections.disjoint(keys, VALUES)) {
                return Optional.empty();
            }
            return text.apply("key")
                    .map(name -> new NamedPair("key", name))
                    .or(() -> text.apply("name").map(name -> new NamedPair("name", name)));
        }
    }

    /**
     * @param nested whether a mapping or a list stands there
     * @param pair what the mapping around {@code key} is, if it is one
     */
    public ConfigLocation below(String key, boolean nested, Optional<NamedPair> pair) {
        DescribedLocation field = described.below(key);
        return new ConfigLocation(scope(key, nested, pair, field.handling()), field);
    }

    private Scope scope(String key, boolean nested, Optional<NamedPair> pair, Handling handling) {
        if (handling == Handling.HIDDEN) {
            return Scope.SECRET;
        }
        if (!nested && pair.filter(each -> each.nameKey().equals(key)).isPresent()) {
            return Scope.OPEN;
        }
        boolean value = key.equals("value") || key.equals("default_value");
        String name = value ? pair.map(NamedPair::name).orElse(key) : key;
        if (SecretNames.isCertain(name)) {
            return Scope.SECRET;
        }
        return switch (scope) {
            case SECRET -> belowSecret(key, nested, handling);
            case HEADERS -> belowHeaders(name, nested);
            case OPEN, DOUBTFUL -> belowOther(name, nested, handling);
        };
    }

    private static Scope belowSecret(String key, boolean nested, Handling handling) {
        boolean harmless = handling == Handling.SHOWN || SecretNames.isHarmlessField(key);
        return nested || !harmless ? Scope.SECRET : Scope.OPEN;
    }

    private static Scope belowHeaders(String name, boolean nested) {
        if (nested) {
            return Scope.HEADERS;
        }
        return HeaderNames.isHarmless(name) ? Scope.DOUBTFUL : Scope.SECRET;
    }

    private static Scope belowOther(String name, boolean nested, Handling handling) {
        if (HeaderNames.isSection(name, nested)) {
            return nested ? Scope.HEADERS : Scope.SECRET;
        }
        if (!SecretNames.isKey(name) && !(SecretNames.isAuth(name) && !nested)) {
            return Scope.OPEN;
        }
        boolean harmless = handling == Handling.SHOWN || SecretNames.isHarmlessKey(name);
        return harmless ? Scope.DOUBTFUL : Scope.SECRET;
    }

    /** The elements of the list that stands here. */
    public ConfigLocation element() {
        DescribedLocation element = described.element();
        boolean names = scope == Scope.HEADERS && element.handling() == Handling.SHOWN;
        return new ConfigLocation(
                element.handling() == Handling.HIDDEN ? Scope.SECRET : names ? Scope.OPEN : scope,
                element);
    }

    /** Whether the scalar {@code value} is a secret as a whole when it stands here. */
    public boolean isSecret(String value) {
        return switch (scope) {
            case OPEN -> false;
            case DOUBTFUL -> RandomText.isRandom(value);
            case HEADERS, SECRET -> true;
        };
    }
}
