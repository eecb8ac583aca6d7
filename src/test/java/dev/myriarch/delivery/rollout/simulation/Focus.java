package dev.myriarch.delivery.rollout.simulation;

import java.util.List;

/** What a run has besides commits, failing hosts and failing replicas. */
enum Focus {
    /** Nothing: rollouts get further when no operator reverts them. */
    COMMITS,
    /** Reverts, unpins, restarts and renames. */
    REVERTS,
    /** The same, and every rollout needs a second person. */
    APPROVALS,
    /** As {@link #REVERTS}, with self-telemetry. These runs take three times as long. */
    ANALYSIS;

    /** An odd length, because odd seeds divide their rollouts. */
    private static final List<Focus> CYCLE =
            List.of(ANALYSIS, COMMITS, REVERTS, APPROVALS, COMMITS, REVERTS, REVERTS);

    static Focus of(long seed) {
        return CYCLE.get(Math.floorMod(seed, CYCLE.size()));
    }
}
