/**
 * The policy that a rollout keeps from its creation: its stored form, maintenance windows, freezes
 * and the failure threshold. Start with {@link PolicySnapshot}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.policy;

import org.jspecify.annotations.NullMarked;
