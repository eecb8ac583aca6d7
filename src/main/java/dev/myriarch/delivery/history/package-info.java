/**
 * The stored history of each fleet: what it runs, what waits, and why. The leader writes it after
 * it has planned and decided, and every view reads it. It never decides what a host gets. Start
 * with {@link HistoryRules}.
 *
 * <p>Example: production runs a1b2c3d, and comes after staging. Commit 9f8e7d6 changes a timeout in
 * both.
 *
 * <ol>
 *   <li>{@link HistoryIntake} adds an entry for 9f8e7d6 to production's history. A commit that
 *       changes only other fleets would add none.
 *   <li>During the soak, {@link HistoryRules} finds that the entry is <i>waiting</i>, and {@link
 *       HistoryRecorder} stores that. {@link RevisionStatus} shows "runs a1b2c3d; 1 commit behind,
 *       because it is soaking in fleet staging".
 *   <li>When production's rollout starts, the entry is <i>rolling out</i>. A pause would make it
 *       <i>stopped</i>.
 *   <li>When every host has it, the entry is <i>running</i>, and a1b2c3d is <i>replaced</i>. The
 *       status is "runs 9f8e7d6; up to date".
 * </ol>
 *
 * <p>An <i>entry</i> ({@link HistoryEntry}) is a revision that changes the fleet. A <i>kind</i> is
 * what a rollout changes: the configuration, or the version of one program. A <i>catch-up</i> is a
 * rollout to hosts that missed a completed change. A <i>mark</i> is a failure that counts against a
 * revision and all later ones.
 */
@NullMarked
package dev.myriarch.delivery.history;

import org.jspecify.annotations.NullMarked;
