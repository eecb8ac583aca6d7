/**
 * Crash-safe file operations: a crash or a full disk at any moment leaves a state that the
 * installer can recover from. Start with {@link Disk}.
 */
@NullMarked
package dev.myriarch.updater.disk;

import org.jspecify.annotations.NullMarked;
