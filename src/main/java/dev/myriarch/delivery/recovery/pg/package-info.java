/**
 * The revisions that fleets can be reverted to, from PostgreSQL. Start with {@link RevertStorePg}.
 */
@NullMarked
package dev.myriarch.delivery.recovery.pg;

import org.jspecify.annotations.NullMarked;
