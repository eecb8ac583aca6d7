package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import java.util.Optional;

/** What an agent is offered that has no configuration of its fleet yet. Pure. */
public enum FirstConfig {
    /** What the active revision renders for it. */
    ASSIGNED,
    /** What the last good revision renders for it; it keeps what it has if there is none. */
    LAST_GOOD,
    /** It keeps what it has until a rollout reaches it. */
    ROLLOUT;

    /**
     * @param isNew it enrolled under the active revision and has no configuration of any fleet
     * @param predecessor for a fleet without a good revision: the deleted fleet that would have
     *     selected the agent, as after a rename
     */
    public static FirstConfig choose(
            Joining joining, boolean isNew, FleetHistory fleet, Optional<Baseline> predecessor) {
        if (joining == Joining.WAVES && !isNew) {
            return ROLLOUT;
        }
        Baseline baseline = fleet.current();
        if (baseline.hasFailure() || predecessor.filter(Baseline::hasFailure).isPresent()) {
            return LAST_GOOD;
        }
        // The first revision of a fleet that changes no running agent has no waves to wait for.
        boolean isFirst =
                baseline.good().isEmpty() && predecessor.isEmpty() && !fleet.hasLiveRollout();
        return joining == Joining.IMMEDIATE || isFirst ? ASSIGNED : LAST_GOOD;
    }
}
