/** REST handlers for the histories of fleets. Start with {@link HistoryHandlers}. */
@NullMarked
package dev.myriarch.delivery.history.api;

import org.jspecify.annotations.NullMarked;
