package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.ShortRevision;
import java.util.Optional;

/**
 * Names an earlier revision whose rollout succeeded on some agents and never completed. A rollback
 * leaves them on it, unless it is held or they have the same in the rolled-back revision: they may
 * be most of the fleet, and would all restart at once because another change failed.
 */
public final class KeptChangeNote {

    private static final String SKIPPED =
            "agents without a known earlier configuration were skipped, and not rolled back; revert the change in Git";

    private KeptChangeNote() {}

    /**
     * The result of a rollback in which no target failed.
     *
     * @param hasSkipped some agents had no configuration to return to
     */
    public static String afterRollback(Rollout rollout, boolean hasSkipped) {
        String done =
                rollout.notes().progress().rollback().masked().isEmpty()
                        ? "all agents of this rollout were rolled back"
                        : "the rollback is incomplete";
        return of(rollout)
                .map(note ->
                        "this change was rolled back, but "
                                + note
                                + (hasSkipped ? "; " + SKIPPED : ""))
                .orElse(hasSkipped ? SKIPPED : done);
    }

    /** Empty if a rollback leaves no agent on an unfinished change. */
    public static Optional<String> of(Rollout rollout) {
        return rollout.notes()
                .plan()
                .keptRevision()
                .map(revision ->
                        "agents that succeeded in an earlier, unfinished rollout keep revision "
                                + ShortRevision.of(revision));
    }
}
