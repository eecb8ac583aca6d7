package dev.myriarch.platform.domain;

import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Optional;

/** Roles and what they permit. */
public enum Role implements LowerCaseEnum {
    VIEWER(Permissions.READ),
    OPERATOR(Permissions.OPERATE),
    ADMIN(Permissions.ALL);

    private final List<String> permissions;

    Role(List<String> permissions) {
        this.permissions = permissions;
    }

    /** Everything that the role permits, sorted. */
    public List<String> permissions() {
        return permissions;
    }

    /** The administrator may do everything, also what is not listed. */
    public boolean permits(String permission) {
        return this == ADMIN || permissions.contains(permission);
    }

    public static Optional<Role> of(String text) {
        for (Role role : values()) {
            if (role.text().equals(text)) {
                return Optional.of(role);
            }
        }
        return Optional.empty();
    }

    /** Apart, because constants of an enum cannot use its static fields. */
    private static final class Permissions {
        static final List<String> READ = List.of("read", "saved_filters:write");

        static final List<String> OPERATE =
                List.of(
                        "agents:delete",
                        "agents:operate",
                        "agents:tap",
                        "artifacts:manage",
                        "audit:read",
                        "fleets:set_version",
                        "gitops:sync",
                        "notifications:test",
                        "read",
                        "releases:acknowledge",
                        "rollouts:operate",
                        "saved_filters:write");

        static final List<String> ALL =
                List.of(
                        "agents:delete",
                        "agents:operate",
                        "agents:tap",
                        "artifacts:manage",
                        "audit:read",
                        "connections:change",
                        "enrollment:manage",
                        "fleets:set_version",
                        "gitops:confirm",
                        "gitops:sync",
                        "notifications:test",
                        "read",
                        "releases:acknowledge",
                        "rollouts:expedite",
                        "rollouts:operate",
                        "saved_filters:write",
                        "system:read_only",
                        "tokens:manage",
                        "users:manage");
    }
}
