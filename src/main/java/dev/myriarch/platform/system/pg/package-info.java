/**
 * PostgreSQL stores for replicas, the read-only switch and saved filters. Start with {@link
 * ReplicasPg}.
 */
@NullMarked
package dev.myriarch.platform.system.pg;

import org.jspecify.annotations.NullMarked;
