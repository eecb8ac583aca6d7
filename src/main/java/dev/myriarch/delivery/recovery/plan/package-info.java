/**
 * What a rollback, revert, unpin or promotion would change in a fleet. Each action names its {@link
 * ActionTarget}, and {@link ActionPlanner} turns that into the {@link ActionPlan} that dialogs and
 * commands show. Nothing here writes.
 */
@NullMarked
package dev.myriarch.delivery.recovery.plan;

import org.jspecify.annotations.NullMarked;
