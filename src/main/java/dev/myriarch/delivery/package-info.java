/**
 * The layer that brings configurations and collector versions to agents. {@code version} chooses a
 * fleet's target version, {@code rollout} moves a change through waves, {@code promotion} orders
 * fleets, {@code history} records what each fleet runs, and {@code recovery} lets an operator
 * revert or promote. {@code executor} starts version updates, and {@code preview} predicts the
 * effect of a revision. {@code opamp} is the endpoint for agents, {@code install} serves new hosts,
 * and {@code notify} sends notifications. It is the highest layer below the four programs.
 */
@NullMarked
package dev.myriarch.delivery;

import org.jspecify.annotations.NullMarked;
