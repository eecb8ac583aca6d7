package dev.myriarch.fleet.assignment;

/** Why the pin of an undo does not end. */
public enum PinObstacle {
    /** The hold of the undo matches. */
    CHANGE_IN_GIT("Git may still have a setting of that commit, or of one that was pushed with it"),
    /** Git has the fix, and the promoted revision lacks it. */
    FIX_AWAITS_PROMOTION("the fix awaits its promotion"),
    /** The fault was seen without the commit's settings, so their absence is no fix. */
    REPLACED_BEFORE_UNDO("later commits had replaced its settings before the undo"),
    OTHER_UNDO("its end would bring back another undone change"),
    ROLLED_BACK_FIX("the rollout of a fix was rolled back"),
    LOST_MASKING("its end would lose or alter masking, which the plan of an unpin names");

    private final String clause;

    PinObstacle(String clause) {
        this.clause = clause;
    }

    /** Follows "the pin stays because". */
    public String clause() {
        return clause;
    }
}
