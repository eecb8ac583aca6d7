/**
 * Which revision a fleet with {@code spec.rollout.after} runs, and why later ones wait. Start with
 * {@link Promotion}.
 *
 * <p>Terms, for a fleet production that comes after staging:
 *
 * <ul>
 *   <li><i>The fleet</i>, and <i>own</i>: production. <i>Upstream</i>: staging.
 *   <li>{@link Step}: one accepted revision in production's list, pending or promoted.
 *   <li><i>Value</i>: what a rendered configuration has at one path, stored as a hash.
 *   <li>{@link Soak}: the state and the soak time of one step's change in staging.
 *   <li>{@link Requirement}: a soak that must end before a step is promoted.
 *   <li><i>Mark</i>: a failure that counts against a revision and all later ones, until evidence
 *       ends it or an operator accepts it. The manual says "open failure".
 *   <li><i>Good</i> revision: its rollout in a fleet has completed, or it needed none.
 *   <li>{@link Stage}: a step's state and reasons, as users see them.
 * </ul>
 */
@NullMarked
package dev.myriarch.delivery.promotion;

import org.jspecify.annotations.NullMarked;
