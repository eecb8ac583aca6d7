/**
 * Detects that the database was restored from a backup, and keeps the hold that lasts until an
 * administrator has reviewed it; see ADR 0035. Start with {@link RestoreDetection}.
 */
@NullMarked
package dev.myriarch.platform.hold;

import org.jspecify.annotations.NullMarked;
