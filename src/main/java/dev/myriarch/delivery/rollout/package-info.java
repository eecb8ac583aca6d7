/**
 * Rollouts of configurations and versions: their records and the store port. Start with {@link
 * Rollout}. Above this package, from low to high: {@code policy}, {@code decision}, {@code engine}
 * (how a rollout continues), {@code plan} (which rollouts exist) and {@code controller}, then the
 * adapters {@code io}, {@code pg} and {@code api}. Engine and planner are pure: they get a view and
 * the time, and return a decision.
 */
@NullMarked
package dev.myriarch.delivery.rollout;

import org.jspecify.annotations.NullMarked;
