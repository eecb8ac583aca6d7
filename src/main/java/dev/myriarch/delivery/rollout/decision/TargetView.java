package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutTarget;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * A target and its agent as it is now.
 *
 * @param agent empty when it was deleted
 * @param busyElsewhereUntil the target has not started, and the fleet's rollout of the other kind
 *     is changing its agent until then at the latest
 */
public record TargetView(
        RolloutTarget target, Optional<AgentView> agent, Optional<Instant> busyElsewhereUntil) {
    public TargetView {
        Objects.requireNonNull(target, "target");
    }

    public TargetView(RolloutTarget target, Optional<AgentView> agent) {
        this(target, agent, Optional.empty());
    }

    public boolean isBusyElsewhere(Instant now) {
        return busyElsewhereUntil.filter(now::isBefore).isPresent();
    }
}
