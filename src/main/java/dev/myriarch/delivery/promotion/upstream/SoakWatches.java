package dev.myriarch.delivery.promotion.upstream;

import dev.myriarch.delivery.promotion.Proof;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The analysis of completed rollouts, on the leader. Thread-safe. */
public interface SoakWatches {
    /** These are analyzed however long ago they completed, until the next call. */
    void prolong(Set<RolloutId> rollouts);

    /** When this replica last finished a round for the completed rollout. */
    Optional<Instant> analyzedAt(RolloutId rollout);

    /** The rounds of this replica would have found a fault that began before this time. */
    Optional<Instant> judgedUntil(RolloutId rollout);

    /** What neither the completed rollout nor the rounds of this replica since have shown. */
    Proof proof(Rollout rollout);

    /** Whether the server was there to observe the agents. */
    ServerAvailability availability();
}
