/**
 * The stored history of each fleet: what it runs, what waits, and why. The leader writes it after
 * it has planned and decided, and every view reads it. It never decides what a host gets. Start at
 * {@link HistoryRules}.
 */
@NullMarked
package dev.myriarch.delivery.rollout.history;

import org.jspecify.annotations.NullMarked;
