/** The API for reverts, pins and restarts of fleets. Start with {@link FleetActionHandlers}. */
@NullMarked
package dev.myriarch.delivery.recovery.api;

import org.jspecify.annotations.NullMarked;
