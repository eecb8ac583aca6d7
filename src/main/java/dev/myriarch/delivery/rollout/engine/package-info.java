/**
 * The pure state machine of one rollout: starting targets, health verification, checks, waves,
 * operator actions and rollback. Start with {@link RolloutDecider}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.engine;

import org.jspecify.annotations.NullMarked;
