package dev.myriarch.lib.settings;

import dev.myriarch.lib.base.EditDistance;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Suggests a known key for a misspelt key. */
final class NearestKey {
    private static final int MAX_LENGTH = 100;

    private NearestKey() {}

    /** The known key with the fewest edits, if they are at most a third of its length. */
    static Optional<String> of(String key, Collection<String> known) {
        if (key.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        return known.stream()
                .min(
                        Comparator.<String>comparingInt(
                                        candidate -> EditDistance.between(key, candidate))
                                .thenComparing(Comparator.naturalOrder()))
                .filter(found ->
                        EditDistance.between(key, found) <= Math.max(2, found.length() / 3));
    }

    /**
     * As {@link #of}, but the words with which both variables begin do not count for the length.
     * Otherwise any two short names in a section would be near each other.
     */
    static Optional<String> variable(String name, Collection<String> known) {
        return of(name, known)
                .filter(found -> {
                    int differs = Arrays.mismatch(name.toCharArray(), found.toCharArray());
                    int shared = found.lastIndexOf('_', differs - 1) + 1;
                    return of(name.substring(shared), List.of(found.substring(shared))).isPresent();
                });
    }

    /** The sentence for an unknown key. */
    static String hint(String key, Collection<String> known) {
        return of(key, known)
                .map(nearest -> "unknown key; did you mean " + nearest + "?")
                .orElseGet(() ->
                        "unknown key; known are "
                                + String.join(", ", known.stream().sorted().toList()));
    }
}
