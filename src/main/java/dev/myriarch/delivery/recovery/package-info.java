/**
 * What an operator does to a whole fleet outside of Git: revert, unpin or restart it, or promote a
 * revision early. Start with {@link FleetReverts}. {@link FleetRestarts} restarts collectors. The
 * package {@code plan} says what an action would change, and {@code commit} chooses the actions
 * that undo, accept or promote a commit.
 *
 * <p>Example: a fleet ran commit A, and has completed commit B, whose new filter drops logs that a
 * team needs. An operator reverts the fleet.
 *
 * <ol>
 *   <li>{@link RevertTargets} proposes A, the good revision before B. The operator sees the diff in
 *       a {@link RevertPlan}.
 *   <li>{@link FleetReverts} stores a pin to A, on any replica. On the leader, {@link
 *       RevisionReconciler} assigns the agents what A renders, and starts a rollout.
 *   <li>Commit C changes a batch size. It still has the filter, so the pin holds and the fleet
 *       stays on A. An unpin would now bring back the filter.
 *   <li>Commit D removes the filter. The leader releases the pin, and the fleet rolls out D, which
 *       includes the batch size of C.
 * </ol>
 */
@NullMarked
package dev.myriarch.delivery.recovery;

import org.jspecify.annotations.NullMarked;
