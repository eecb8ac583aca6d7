package dev.myriarch.delivery.promotion;

/**
 * The condition that a commit, or one of its values, soaks in one upstream fleet. Numbers are
 * indexes of steps, or {@link UpstreamValues#NEVER}.
 *
 * @param index the step with the change
 * @param setAt the step that gave the change to the upstream fleet
 * @param soak the one that counts for it, which may be that of a later commit
 * @param metAt the first step for which it is met
 * @param goneAt the first step that no longer has the change
 */
public record Requirement(
        int index, int setAt, Kind kind, Soak soak, int metAt, int goneAt, boolean isOfValue) {
    /** Why it is not met before {@code metAt}, from the mildest to the most severe. */
    enum Kind {
        /** Its failure has ended under a later commit. */
        CLEARED_LATER,
        /** It has soaked only together with a later commit. */
        WITH_LATER_COMMIT,
        SOAKING,
        NOT_STARTED,
        /** No agent that it concerns has run it. */
        NOT_RUN,
        /** The soak time has passed, and the analysis has confirmed no part of it. */
        UNCONFIRMED,
        FAILED,
        /** Its failure ended with a change that only the upstream fleet has. */
        FIXED_UPSTREAM,
        /** The upstream fleet lost the value before the end of its soak, or took it back. */
        DROPPED
    }

    /** It blocks the steps from {@code index} to before this one. */
    public int until() {
        return Math.min(metAt, goneAt);
    }

    /** Whether the steps that it blocks can only be promoted as a part of a later one. */
    boolean replacesSteps() {
        return until() != UpstreamValues.NEVER
                && (kind == Kind.CLEARED_LATER || kind.compareTo(Kind.FAILED) >= 0);
    }
}
