/**
 * REST handlers for rollouts, policies, maintenance windows and evidence, and for choosing a
 * fleet's version, which starts a rollout. Start with {@link RolloutHandlers}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.api;

import org.jspecify.annotations.NullMarked;
