package dev.myriarch.delivery.version;

import dev.myriarch.lib.base.SemanticVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the collectors of a fleet run, and what they are to run. Thread-safe. */
public interface MemberVersions {
    /** Collectors of the fleet by what they report. */
    List<FleetState.Members> members(String fleet);

    /**
     * Tells every collector of the fleet its target, as far as it has another one.
     *
     * @return how many had
     */
    int retarget(String fleet, Optional<SemanticVersion> version);

    /** Those of these fleets in which a collector has another target. */
    Set<String> withOtherTarget(Map<String, Optional<SemanticVersion>> targets);
}
