/**
 * REST handlers for what an operator does about a commit: {@link FleetActionHandlers} reverts,
 * unpins and restarts fleets, {@link PromotionHandlers} shows and skips soaks, and {@link
 * CommitHandlers} shows a commit in all fleets and approves its waves.
 */
@NullMarked
package dev.myriarch.delivery.recovery.api;

import org.jspecify.annotations.NullMarked;
