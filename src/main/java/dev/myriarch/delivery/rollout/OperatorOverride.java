package dev.myriarch.delivery.rollout;

import java.time.Instant;

/**
 * An operator's decision to go on despite a guard. It lasts as long as the rollout.
 *
 * @param by reference of the principal
 * @param reason may be empty
 */
public record OperatorOverride(String by, Instant at, String reason) {
    /** The guard. */
    public enum Kind {
        FREEZE,
        /** The waits for a backlog and for an exporter. */
        BACKLOG,
        /** A collector is known to reject the configuration. */
        CONFIG_GATE,
        /** Every volume drop of the rollout. Only release 0.3.0 stored it. */
        VOLUME_DROP
    }
}
