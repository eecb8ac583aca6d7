/**
 * Coordination between replicas: leader election, the event bus, periodic jobs and a shared
 * key-value store, with in-process implementations of the first two. Start with {@link Leadership},
 * {@link EventBus} and {@link JobRunner}.
 */
@NullMarked
package dev.myriarch.platform.cluster;

import org.jspecify.annotations.NullMarked;
