/**
 * Judges a change by the reports of changed and unchanged agents. Reads no clock and no database.
 * {@code docs/develop/analysis.md} has a table of all rules and a worked example.
 *
 * <p>The {@link Analyzer} runs one {@link Round} at a time:
 *
 * <ol>
 *   <li>The package {@code scope} says what the change touches, and {@code source} what the agents
 *       have reported. For one agent, both make an {@link Observation}.
 *   <li>The {@link Judge} applies the rules to it. Each rule returns {@link Symptom}s, which the
 *       agent's baseline and the {@link ControlGroup} can excuse. The package {@code series} has
 *       the statistics.
 *   <li>The {@link Tally} adds up the agents. A symptom fails its agent, or becomes a finding that
 *       pauses the rollout if enough agents have it.
 *   <li>{@link TrialHosts} names the parts of the change that are unproven, and the hosts that may
 *       start next.
 * </ol>
 */
@NullMarked
package dev.myriarch.delivery.rollout.analysis;

import org.jspecify.annotations.NullMarked;
