package dev.myriarch.delivery.rollout.policy;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;

/** Time zones by the names of the IANA database; fixed offsets know no daylight saving. */
public final class Zones {
    private static final Set<String> NAMES = Set.copyOf(ZoneId.getAvailableZoneIds());

    private Zones() {}

    static Optional<ZoneId> find(String name) {
        return NAMES.contains(name) ? Optional.of(ZoneId.of(name)) : Optional.empty();
    }

    /** The zone that an agent reports, else the one of the policy, else UTC. */
    public static ZoneId of(String reported, String defaultName) {
        return find(reported).or(() -> find(defaultName)).orElse(ZoneOffset.UTC);
    }
}
