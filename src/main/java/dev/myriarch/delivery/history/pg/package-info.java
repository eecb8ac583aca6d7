/**
 * The histories of fleets in PostgreSQL, and the hosts that lack a change. Start with {@link
 * HistoryStorePg}.
 */
@NullMarked
package dev.myriarch.delivery.history.pg;

import org.jspecify.annotations.NullMarked;
