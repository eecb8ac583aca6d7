/**
 * The state of the server itself: its identity, its live replicas, the read-only switch and saved
 * filters. Start with {@link Replicas} and {@link ReadOnlySwitch}.
 */
@NullMarked
package dev.myriarch.platform.system;

import org.jspecify.annotations.NullMarked;
