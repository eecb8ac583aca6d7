package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.rollout.RolloutId;

/** What a revision does to the pause or the freezes of an existing rollout. */
public record RolloutNotice(Kind kind, String fleet, RolloutId rollout, String text) {
    public enum Kind {
        PAUSE_STAYS,
        PAUSE_ENDS,
        FREEZE_HOLDS,
        FREEZE_RELEASES,
        /** No agent waits for a freeze now, with or without the revision. */
        FREEZE_CHANGES
    }
}
