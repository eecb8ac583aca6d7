/** The SQL that deletes expired data. Start with {@link RetentionStorePg}. */
@NullMarked
package dev.myriarch.platform.retention.pg;

import org.jspecify.annotations.NullMarked;
