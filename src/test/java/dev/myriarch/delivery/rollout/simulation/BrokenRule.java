package dev.myriarch.delivery.rollout.simulation;

/** A rule that must always hold does not. */
final class BrokenRule extends RuntimeException {
    private static final long serialVersionUID = 1;

    BrokenRule(String message) {
        super(message);
    }

    /** The text is only put together when it is needed. */
    @SuppressWarnings("AnnotateFormatMethod")
    static void unless(boolean holds, String format, Object... values) {
        if (!holds) {
            throw new BrokenRule(format.formatted(values));
        }
    }
}
