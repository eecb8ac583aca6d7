/**
 * Which failures count against the revisions of a fleet. {@link RolloutMarks} finds them, {@link
 * MarkReconciler} ends them on evidence, and {@link FailureAcceptance} on request.
 */
@NullMarked
package dev.myriarch.delivery.rollout.marks;

import org.jspecify.annotations.NullMarked;
