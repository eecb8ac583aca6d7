/**
 * Starts collector version updates through other systems: the updater, AWX, a webhook or a merge
 * request, each a {@link Launcher}. It also runs the checks of waves. Start with {@link
 * ExecutorCalls}, which calls the launchers for rollouts.
 */
@NullMarked
package dev.myriarch.delivery.executor;

import org.jspecify.annotations.NullMarked;
