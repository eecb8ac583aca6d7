package dev.myriarch.platform.domain;

import java.util.Objects;

/**
 * What somebody may do, and in which fleets.
 *
 * @param role in the fleets that may be changed; others are read at most
 */
public record Rights(Role role, FleetScope fleets) {
    public Rights {
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(fleets, "fleets");
    }

    public static Rights everywhere(Role role) {
        return new Rights(role, FleetScope.EVERYTHING);
    }

    /** What both allow. */
    public Rights and(Rights other) {
        return new Rights(
                role.compareTo(other.role) < 0 ? role : other.role, fleets.and(other.fleets));
    }
}
