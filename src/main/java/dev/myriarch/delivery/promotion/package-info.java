/**
 * Which revision a fleet with {@code spec.rollout.after} runs, and why later ones wait. This
 * package has the state and the pure rules; {@code upstream} observes, and {@code controller}
 * applies the rules. Start with {@link Promotion}.
 *
 * <p>Example: production comes after staging, with a soak of ten minutes, and both use one
 * blueprint. Commit A changes a timeout there, and commit B a batch size.
 *
 * <ol>
 *   <li>{@link CommitRules} adds a pending step for each commit. Production keeps its revision.
 *   <li>Staging completes A at 10:00 and B at 10:06. {@link SoakRules} counts the time of each from
 *       then on, while staging is healthy. B does not restart the soak of A.
 *   <li>Soon after 10:10, when the analysis has judged all ten minutes, {@link PromotionRules}
 *       promotes A. Production rolls it out under its own policy. B follows soon after 10:16.
 *   <li>If the analysis of B finds data loss at 10:08 instead, either commit may be the cause.
 *       {@link MarkRules} fails the soak of B and resets that of A, and production gets neither
 *       while the failure is open.
 * </ol>
 *
 * <p>Terms:
 *
 * <ul>
 *   <li><i>The fleet</i>, and <i>own</i>: production. <i>Upstream</i>: staging.
 *   <li>{@link PromotionStep}: one accepted revision in production's list, pending or promoted.
 *   <li><i>Value</i>: what a rendered configuration has at one path, stored as a hash.
 *   <li>{@link Soak}: the state and the soak time of one step's change in staging.
 *   <li>{@link Requirement}: a soak that must end before a step is promoted.
 *   <li>{@link MaskOrder}: a step with a new source waits for a later step with its mask.
 *   <li><i>Mark</i>: a failure that counts against a revision and all later ones, until evidence
 *       ends it or an operator accepts it. The manual says "open failure".
 *   <li><i>Good</i> revision: its rollout in a fleet has completed, or it needed none.
 *   <li>{@link Stage}: a step's state and reasons, as users see them.
 * </ul>
 */
@NullMarked
package dev.myriarch.delivery.promotion;

import org.jspecify.annotations.NullMarked;
