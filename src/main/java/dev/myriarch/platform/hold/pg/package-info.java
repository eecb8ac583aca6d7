/** The hold after a restore, in PostgreSQL. Start with {@link RestoreStatePg}. */
@NullMarked
package dev.myriarch.platform.hold.pg;

import org.jspecify.annotations.NullMarked;
