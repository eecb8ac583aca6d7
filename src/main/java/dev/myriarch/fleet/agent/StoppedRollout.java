package dev.myriarch.fleet.agent;

/** What an aborted or rolled back rollout would have given an agent. */
public enum StoppedRollout {
    /** A change in Git. No other rollout starts until Git changes. */
    CHANGE,
    /** The pinned revision. Reverting the fleet again starts another rollout. */
    REVERT
}
