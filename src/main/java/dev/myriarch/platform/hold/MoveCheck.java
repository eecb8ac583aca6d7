package dev.myriarch.platform.hold;

import java.util.Optional;

/**
 * What the evidence says about an administrator's claim that a copy of the database lacks nothing.
 * Pure.
 */
public enum MoveCheck {
    /** The copy has the last state that this replica saw. */
    CONTINUES,
    /** Nothing shows that a replica ran after the copy was made, or that none did. */
    NO_EVIDENCE,
    /** A replica was running when the copy was made, and none is known to have stopped there. */
    COPIED_WHILE_RUNNING,
    /** A replica has seen a later state. */
    LACKS_LATER_STATE;

    /**
     * @param seen the last position on this replica's disk, read before {@code state}
     */
    public static MoveCheck of(RestoreState state, Optional<DatabasePosition> seen) {
        if (seen.filter(state.position()::lacksAnythingOf).isPresent()
                || state.hold().filter(hold -> hold.evidence().provesLoss()).isPresent()) {
            return LACKS_LATER_STATE;
        }
        if (seen.filter(state.position()::continues).isPresent()) {
            return CONTINUES;
        }
        // Without a hold, the running replicas are those of today.
        return state.hold().isPresent() && state.hadRunningReplica()
                ? COPIED_WHILE_RUNNING
                : NO_EVIDENCE;
    }
}
