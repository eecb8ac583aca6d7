/**
 * The commands that show a plan before they change what a fleet runs. {@link ActionPlanText}
 * formats the plan, {@link CommitActionOptions} sends the actions on a commit, and {@link
 * PromoteOptions} the promotion of a fleet.
 */
@NullMarked
package dev.myriarch.myrctl.recovery;

import org.jspecify.annotations.NullMarked;
