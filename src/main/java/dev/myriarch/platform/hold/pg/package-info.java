/** The hold after a restore, in PostgreSQL. Start with {@link RestoreMonitor}. */
@NullMarked
package dev.myriarch.platform.hold.pg;

import org.jspecify.annotations.NullMarked;
