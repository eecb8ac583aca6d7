package dev.myriarch.platform.domain;

import java.util.Objects;

/**
 * Who makes a request.
 *
 * @param reference stable reference for the audit log: {@code user:<uuid>} or {@code token:<uuid>}
 * @param displayName name for people
 */
public record Principal(String reference, String displayName, Rights rights) {
    public Principal {
        Objects.requireNonNull(reference, "reference");
        Objects.requireNonNull(displayName, "displayName");
        Objects.requireNonNull(rights, "rights");
    }

    public Role role() {
        return rights.role();
    }

    /** What may be seen and changed. */
    public FleetScope fleets() {
        return rights.fleets();
    }

    /** {@code user} or {@code token}. */
    public String type() {
        return reference.substring(0, reference.indexOf(':'));
    }

    /** The UUID alone. */
    public String id() {
        return reference.substring(reference.indexOf(':') + 1);
    }
}
