/**
 * What an operator should do next. {@link NextSteps} chooses it from the stored histories, for one
 * caller.
 *
 * <p>Example: commit 9f8e7d6 pauses in staging. Staging and the waiting production both ask "is
 * 9f8e7d6 bad?", and offer undo and accept. After an undo, both print the {@code git revert}.
 */
@NullMarked
package dev.myriarch.delivery.history.advice;

import org.jspecify.annotations.NullMarked;
