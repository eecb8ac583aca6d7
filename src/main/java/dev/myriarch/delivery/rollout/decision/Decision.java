package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What planner and engine decide.
 *
 * @param changes written in one transaction and in this order; when one of them does not find what
 *     it expects, none is, and the caller reads and decides again
 * @param effects run after the transaction, in this order; none when it did not succeed
 * @param wakeAt when to decide again without any event; not after now means at once, on a new view.
 *     Empty: only an event moves the rollout
 * @param reason for logs, may be empty
 */
public record Decision(
        List<Change> changes, List<Effect> effects, Optional<Instant> wakeAt, String reason) {
    public Decision {
        changes = List.copyOf(changes);
        effects = List.copyOf(effects);
        Objects.requireNonNull(reason, "reason");
    }

    /** Leaves everything as it is. */
    public static Decision nothing(Optional<Instant> wakeAt, String reason) {
        return new Decision(List.of(), List.of(), wakeAt, reason);
    }

    /** The writes to rollouts that exist already, in their order. */
    public Stream<RolloutChange> rolloutChanges() {
        return changes.stream()
                .flatMap(change ->
                        change instanceof Change.OfRollout of
                                ? of.changes().stream()
                                : Stream.empty());
    }

    /** The targets that are written one by one, as they are afterwards. */
    public Map<AgentId, RolloutTarget> writtenTargets() {
        Map<AgentId, RolloutTarget> written = new HashMap<>();
        for (RolloutChange change : rolloutChanges().toList()) {
            if (change instanceof RolloutChange.UpdateTarget(RolloutTarget target)) {
                written.put(target.agent(), target);
            }
        }
        return written;
    }
}
