/**
 * The stored history of each fleet: what it runs, what waits, and why. The leader writes it after
 * it has planned and decided, and every view reads it. It never decides what a host gets. Start at
 * {@link HistoryRules}.
 *
 * <p>An <i>entry</i> ({@link HistoryEntry}) is a revision that changes the fleet. A <i>kind</i> is
 * what a rollout changes: the configuration, or the version of one program. A <i>catch-up</i> is a
 * rollout to hosts that missed a completed change. A <i>mark</i> is a failure that counts against a
 * revision and all later ones.
 */
@NullMarked
package dev.myriarch.delivery.history;

import org.jspecify.annotations.NullMarked;
