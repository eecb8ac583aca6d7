/**
 * Decides which rollouts exist: creates them, assigns agents to waves, supersedes outdated ones and
 * adds late agents. Start with {@link RolloutPlanner}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.plan;

import org.jspecify.annotations.NullMarked;
