/**
 * What a change of a collector configuration does to its masking. {@link MaskingDiff} compares two
 * {@link MaskingOutline}s.
 */
@NullMarked
package dev.myriarch.fleet.masking;

import org.jspecify.annotations.NullMarked;
