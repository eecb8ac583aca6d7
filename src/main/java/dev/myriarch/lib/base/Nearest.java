package dev.myriarch.lib.base;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Finds the name that somebody probably meant. */
public final class Nearest {
    private static final int MAX_LENGTH = 64;

    private Nearest() {}

    /** {@code ; did you mean x?} to end a message with; empty when no name is close. */
    public static String hint(String written, Collection<String> names) {
        return to(written, names).map(name -> "; did you mean " + name + "?").orElse("");
    }

    /** The closest of {@code names}; empty when none is close. */
    public static Optional<String> to(String written, Collection<String> names) {
        if (written.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        int limit = Math.max(1, written.length() / 3);
        return names.stream()
                .filter(name ->
                        EditDistance.between(written, name) <= limit
                                || EditDistance.isSlip(written, name))
                .min(Comparator.comparingInt(name -> EditDistance.between(written, name)));
    }
}
