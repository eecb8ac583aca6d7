package dev.myriarch.delivery.rollout.pg;

/**
 * Thrown when a compare-and-set finds a different state than expected. Rolls back the earlier
 * writes of the transaction.
 */
final class StaleWriteException extends RuntimeException {
    StaleWriteException() {
        super("a change missed", null, false, false);
    }
}
