package dev.myriarch.delivery.rollout;

/** A fact about a rollout that either holds or does not. */
public enum RolloutFlag {
    /** Its agents all missed a completed rollout of the same configuration. */
    CATCH_UP,
    /** It takes a change off a fleet because its promotion was withdrawn. */
    WITHDRAWAL,
    /** Some of its agents had another fleet's configuration, which only its rollback restores. */
    MOVED_AGENTS,
    /** It started when the first agent of an offline fleet returned. */
    AFTER_OUTAGE,
    /** Its hosts may have a newer version of the package, so it starts only after an approval. */
    REPLACES_NEWER,
    /** Its policy was shortened: no approvals and no windows. */
    EXPEDITED,
    /** It moves agents to another distribution. */
    DISTRIBUTION_MOVE,
    /** Its rollback has skipped an agent for lack of an earlier configuration. */
    NOT_ROLLED_BACK;

    public boolean isOn(Rollout rollout) {
        return rollout.notes().has(this);
    }
}
