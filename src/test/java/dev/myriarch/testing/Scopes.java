package dev.myriarch.testing;

import dev.myriarch.platform.domain.FleetScope;
import java.util.Optional;
import java.util.Set;

/** Scopes of callers who are limited to fleets. */
public final class Scopes {
    private Scopes() {}

    /** These fleets, and nothing of others. */
    public static FleetScope only(Set<String> fleets) {
        return new FleetScope(Optional.of(fleets), Optional.of(fleets));
    }
}
