/**
 * The input and output that planner and engine share: views of rollouts, fleets and agents, events,
 * changes and effects, and the ports that read and write them. Start with {@link RolloutView} and
 * {@link Decision}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.decision;

import org.jspecify.annotations.NullMarked;
