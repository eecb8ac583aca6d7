/**
 * Recognizes masking processors, derives the values that they replaced in a record, and finds those
 * values in other texts. Pure. {@code MaskFindings} and {@code MaskedValues} apply it to replays.
 * Start with {@link MaskDiff}.
 */
@NullMarked
package dev.myriarch.myrctl.pipeline.masking;

import org.jspecify.annotations.NullMarked;
