/**
 * Rollouts in PostgreSQL. {@link RolloutViewsPg} reads what planner and engine decide on, and
 * {@link DecisionStorePg} writes their decisions.
 */
@NullMarked
package dev.myriarch.delivery.rollout.pg;

import org.jspecify.annotations.NullMarked;
