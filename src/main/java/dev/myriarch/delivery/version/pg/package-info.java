/**
 * Version selections and the versions of fleet members in PostgreSQL. Start with {@link
 * VersionSelectionStorePg}.
 */
@NullMarked
package dev.myriarch.delivery.version.pg;

import org.jspecify.annotations.NullMarked;
