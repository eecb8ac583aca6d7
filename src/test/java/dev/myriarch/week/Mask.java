package dev.myriarch.week;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kind of sensitive value. The step {@code mask} with the value {@code v-cards-pins} finds two
 * kinds, and the records of a source with the value {@code v3-cards} contain one.
 */
enum Mask {
    SECRETS("secrets", "passphrase"),
    EMAILS("emails", "u0040"),
    CARDS("cards", "3[04678]"),
    PINS("pins", "pin~"),
    CODES("codes", "code~"),
    /** No kind of value: a configuration has it if it has a mask, and no pipeline bypasses that. */
    EVERY_PATH("every path", "every path");

    /** Only a pattern finds them. */
    static final List<Mask> PATTERNS = List.of(PINS, CODES);

    static final String PROCESSOR = "transform/mask";

    private final String word;

    /** A text that the statements of {@code mask@1} contain only if they find this kind. */
    private final String marker;

    Mask(String word, String marker) {
        this.word = word;
        this.marker = marker;
    }

    /** The kinds that the value of a mask or a source names. */
    static Set<Mask> in(String value) {
        return Stream.of(values())
                .filter(each -> value.contains("-" + each))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Mask.class)));
    }

    /** Equal masks have equal values, because hosts get the same text. Empty for no kinds. */
    static String value(Set<Mask> kinds) {
        return kinds.isEmpty()
                ? ""
                : kinds.stream()
                        .sorted()
                        .map(Mask::toString)
                        .collect(Collectors.joining("-", "v-", ""));
    }

    /** The value of the mask in the text that a host received. */
    static String parse(String configuration) {
        return value(
                Stream.of(values())
                        .filter(each -> configuration.contains(each.marker))
                        .collect(Collectors.toSet()));
    }

    /** The step's {@code with}. */
    static String arguments(String value) {
        Set<Mask> kinds = in(value);
        if (!value.equals(value(kinds)) || PATTERNS.containsAll(kinds)) {
            throw new IllegalArgumentException(
                    "write the mask %s as v-secrets-emails-cards-pins-codes, with at least one of the first three"
                            .formatted(value));
        }
        List<String> patterns =
                PATTERNS.stream()
                        .filter(kinds::contains)
                        .map(each -> "'" + each.marker + "\\S+'")
                        .toList();
        kinds.removeAll(PATTERNS);
        return "{find: " + kinds + (patterns.isEmpty() ? "" : ", patterns: " + patterns) + "}";
    }

    @Override
    public String toString() {
        return word;
    }
}
