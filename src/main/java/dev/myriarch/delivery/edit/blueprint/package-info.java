/**
 * Writes into a blueprint's file. Start with {@link BlueprintFileEdit} and {@link StepFileEdit}.
 */
@NullMarked
package dev.myriarch.delivery.edit.blueprint;

import org.jspecify.annotations.NullMarked;
