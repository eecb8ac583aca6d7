package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Objects;

/** Everything that is stored of one agent, grouped by who writes it. */
public record Agent(
        AgentId id,
        AgentKind kind,
        Description description,
        Connection connection,
        Reported reported,
        Assignment assignment,
        String credential,
        Instant createdAt,
        Upkeep upkeep,
        AgentLinks links) {
    /** The credential of an agent that an administrator revoked; no client can present it. */
    public static final String REVOKED = "revoked";

    public Agent {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(credential, "credential");
        Objects.requireNonNull(createdAt, "createdAt");
        Objects.requireNonNull(upkeep, "upkeep");
        Objects.requireNonNull(links, "links");
    }

    public boolean isRevoked() {
        return credential.equals(REVOKED);
    }

    /** Whether a copy of the agent's machine has claimed its identity within the last hour. */
    public boolean hasCopy() {
        return upkeep.conflict().filter(conflict -> conflict.showsCopy(connection)).isPresent();
    }

    /**
     * Whether it is a standalone Bridge whose ConfigMap has none of the server's configurations.
     */
    public boolean hasForeignConfigMap() {
        return kind == AgentKind.BRIDGE
                && assignment.sync().equals("pending")
                && reported.remoteConfig()
                        .filter(status -> status.status() == RemoteConfigStatus.UNSET)
                        .isPresent();
    }

    /** Whether it keeps a configuration that can be newer than the one in a restored backup. */
    public boolean keepsConfig() {
        return assignment.offer().isRestored()
                && reported.remoteConfig()
                        .filter(status -> status.differsFrom(assignment.desired()))
                        .isPresent();
    }
}
