package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A quick test of a record's lower-cased text. Every record pays for each {@code first}, so hints
 * share them.
 *
 * @param first a pattern
 * @param oneOf patterns that are tested only after {@code first} has matched; empty if that is
 *     enough
 */
record MaskHint(String first, List<String> oneOf) {
    MaskHint {
        oneOf = List.copyOf(oneOf);
    }

    static MaskHint of(String pattern) {
        return new MaskHint(pattern, List.of());
    }

    /** A pattern, or a map with one entry. */
    static MaskHint of(Value written) {
        return written.entriesOrEmpty().entrySet().stream()
                .map(each -> new MaskHint(each.getKey(), each.getValue().textsOrEmpty()))
                .findFirst()
                .orElseGet(() -> of(ParameterValues.text(written)));
    }

    /** The same test as all of them together, with each {@code first} once, and fewer patterns. */
    static List<MaskHint> merge(List<MaskHint> hints) {
        Map<String, MaskHint> merged = new LinkedHashMap<>();
        hints.forEach(each -> merged.merge(each.first, each, MaskHint::or));
        return merged.values().stream()
                .map(each -> new MaskHint(each.first, byFirstCharacter(each.oneOf)))
                .toList();
    }

    /** Alternatives are quick to test only if they start with the same character. */
    static List<String> byFirstCharacter(List<String> patterns) {
        Map<Character, String> joined = new TreeMap<>();
        patterns.forEach(each -> joined.merge(each.charAt(0), each, (a, b) -> a + "|" + b));
        return List.copyOf(joined.values());
    }

    private MaskHint or(MaskHint other) {
        if (oneOf.isEmpty() || other.oneOf.isEmpty()) {
            return of(first);
        }
        List<String> both = new ArrayList<>(oneOf);
        both.addAll(other.oneOf);
        return new MaskHint(first, both);
    }

    boolean holds(Predicate<String> matches) {
        return matches.test(first) && (oneOf.isEmpty() || oneOf.stream().anyMatch(matches));
    }

    /** An operand of OTTL's {@code or}. */
    String condition(UnaryOperator<String> matches) {
        return oneOf.isEmpty()
                ? matches.apply(first)
                : oneOf.stream()
                        .map(matches)
                        .collect(Collectors.joining(" or ", matches.apply(first) + " and (", ")"));
    }
}
