/**
 * Fetches and validates revisions on the leader, has dangerous ones confirmed, and keeps the active
 * snapshot on each replica. Start with {@link GitopsSyncer} and {@link ActiveSnapshot}.
 */
@NullMarked
package dev.myriarch.fleet.gitops.sync;

import org.jspecify.annotations.NullMarked;
