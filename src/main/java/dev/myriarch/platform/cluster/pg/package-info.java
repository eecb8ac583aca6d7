/**
 * Coordination through PostgreSQL: leader election by advisory lock, the event bus over
 * LISTEN/NOTIFY, the shared clock and the key-value store. Start with {@link PgLeaderLock} and
 * {@link PgEventBus}.
 */
@NullMarked
package dev.myriarch.platform.cluster.pg;

import org.jspecify.annotations.NullMarked;
