package dev.myriarch.rollout;

import java.util.Objects;
import java.util.Optional;

/**
 * A target and its agent as it is now.
 *
 * @param agent empty when it was deleted
 * @param isBusyElsewhere the target has not started, and the fleet's rollout of the other kind is
 *     changing its agent
 */
public record TargetView(RolloutTarget target, Optional<AgentView> agent, boolean isBusyElsewhere) {
    public TargetView {
        Objects.requireNonNull(target, "target");
    }

    public TargetView(RolloutTarget target, Optional<AgentView> agent) {
        this(target, agent, false);
    }
}
