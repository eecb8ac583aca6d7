package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.platform.domain.AgentId;

/**
 * A target that a completed configuration rollout skipped.
 *
 * @param isUnproven the rollout succeeded on no agent
 */
public record MissedTarget(
        AgentId agent, RolloutTarget.Refs refs, boolean isRevert, boolean isUnproven) {}
