package dev.myriarch.rollout.pg;

/**
 * A compare-and-set found another state than expected. Rolls back the earlier writes of the
 * transaction.
 */
final class MissedException extends RuntimeException {
    MissedException() {
        super("a change missed", null, false, false);
    }
}
