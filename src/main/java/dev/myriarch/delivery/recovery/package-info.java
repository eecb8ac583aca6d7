/**
 * Reverts, unpins and restarts whole fleets. Start with {@link FleetReverts}; {@link
 * RevisionReconciler} is the part of the leader.
 */
@NullMarked
package dev.myriarch.delivery.recovery;

import org.jspecify.annotations.NullMarked;
