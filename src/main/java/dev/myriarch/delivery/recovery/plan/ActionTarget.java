package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.recovery.FleetDiff;
import java.util.List;
import java.util.Optional;

/**
 * Where an action takes the agents of a fleet.
 *
 * @param revision empty if it is not known
 * @param unenforced the processors that the active revision requires, and this one does not
 * @param delays as in {@link ActionDelays}
 * @param warnings those that only this kind of action has
 */
public record ActionTarget(
        String fleet,
        Optional<String> revision,
        CommitDelta commits,
        FleetDiff diff,
        List<String> unenforced,
        List<String> delays,
        List<String> warnings) {
    static final String UNREADABLE = "the server cannot read that revision, so there is no diff";
}
