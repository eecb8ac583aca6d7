package dev.myriarch.delivery.rollout;

import java.util.Optional;

/** The code of a rollout's status reason, for the reasons that a decision depends on. */
public enum StatusCause {
    /** An operator has paused this rollout, or it has a held change. */
    OPERATOR_PAUSE,
    /** Git deleted or renamed the fleet of a paused rollout. */
    DELETED_WHILE_PAUSED;

    /** The notes of a rollout that gets this status reason. */
    public RolloutNotes addTo(RolloutNotes notes, String reason) {
        return notes.withPause(pause -> pause.withCause(this, reason));
    }

    public boolean isOf(Rollout rollout) {
        return rollout.notes()
                .pause()
                .cause()
                .equals(Optional.of(new PauseNotes.Cause(this, rollout.state().reason())));
    }
}
