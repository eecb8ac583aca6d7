/**
 * Brings a change to the hosts of one fleet in waves, and stops it when they fail. This package has
 * the records and the store port. Start with {@link Rollout}.
 *
 * <p>Example: a fleet has 200 hosts. Its policy has a canary wave of one host, a wave for the rest,
 * a bake time of five minutes, and pauses at the first failure. A commit changes an exporter's
 * timeout.
 *
 * <ol>
 *   <li>{@code plan} finds 200 agents whose assigned configuration is not yet the desired one. It
 *       creates a rollout, with a {@link RolloutTarget} for each.
 *   <li>{@code engine} starts the canary, so the server offers that host the new configuration. The
 *       target succeeds when the host has applied it and stayed healthy for five minutes.
 *   <li>If the fleet has self-telemetry, {@code analysis} also compares the canary's data flow with
 *       its own before the change, and with unchanged hosts. If it finds no fault, the second wave
 *       starts.
 *   <li>If the canary crashes instead, the rollout pauses, and 199 hosts keep their configuration.
 *       {@code marks} records the failure against the commit's revision.
 * </ol>
 *
 * <p>Planner and engine are pure: they get a view and the time, and return a decision. {@code
 * controller} loads the views and writes the decisions.
 */
@NullMarked
package dev.myriarch.delivery.rollout;

import org.jspecify.annotations.NullMarked;
