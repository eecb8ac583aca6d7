package dev.myriarch.week;

/** A broken invariant. The shrinker keeps only sequences that break the same {@link #rule}. */
final class Violation extends RuntimeException {
    /** Such as {@code invariant 1 (agent is up to date)}. */
    final String rule;

    Violation(String rule, String detail) {
        super(rule + ": " + detail);
        this.rule = rule;
    }

    Violation(int invariant, String check, String detail) {
        this(rule(invariant, check), detail);
    }

    static String rule(int invariant, String check) {
        return "invariant %d (%s)".formatted(invariant, check);
    }
}
