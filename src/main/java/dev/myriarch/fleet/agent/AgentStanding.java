package dev.myriarch.fleet.agent;

/**
 * How an agent is, as lists filter and count it.
 *
 * @param cause why, in words that agents with the same trouble share; empty when there is nothing
 * @param updater of a collector: none, ready, updating, failed, rolled_back
 * @param isQueued it counts as dropping data, and has lost nothing so far
 */
public record AgentStanding(
        AgentState state,
        String cause,
        String updater,
        HealthState health,
        SyncState sync,
        boolean isQueued) {
    /** Of an agent of which nothing is known. */
    public static final AgentStanding UNKNOWN =
            new AgentStanding(
                    AgentState.OK, "", "none", HealthState.UNKNOWN, SyncState.UNMANAGED, false);
}
