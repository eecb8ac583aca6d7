/**
 * Writes into a blueprint's file. Start with {@link BlueprintFileEdit}, {@link StepFileEdit} and
 * {@link ReferenceFileEdit}.
 */
@NullMarked
package dev.myriarch.delivery.edit.blueprint;

import org.jspecify.annotations.NullMarked;
