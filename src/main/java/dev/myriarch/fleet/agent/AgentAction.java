package dev.myriarch.fleet.agent;

import dev.myriarch.platform.domain.AgentKind;
import java.util.Optional;

/** What an operator may do to an agent, and when not. */
public enum AgentAction {
    /** Stops the collector and starts it again, with the configuration that it has. */
    RESTART("restart", "agents:operate") {
        @Override
        public Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped) {
            if (!agent.connection().online() && agent.kind() != AgentKind.BRIDGE) {
                return obstacle("offline", "the agent is offline");
            }
            Optional<Obstacle> unable = unableToRestart(agent);
            if (unable.isPresent()) {
                return unable;
            }
            return stopped.flatMap(reason ->
                    obstacle(
                            "read_only",
                            "an administrator has stopped all changes ("
                                    + reason
                                    + "); restart it when changes are allowed again"));
        }
    },

    /** Takes the mark of a failed configuration away and asks for the full state. */
    RESYNC("resync", "agents:operate") {
        @Override
        public Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped) {
            return Optional.empty();
        }
    },

    /** Lets the next credential that presents the instance UID have it. */
    REENROLL("reenroll", "enrollment:manage") {
        @Override
        public Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped) {
            return agent.credential().isEmpty()
                    ? obstacle("released", "the agent is already waiting for its new credential")
                    : Optional.empty();
        }
    },

    /** Ends the access of the agent's host. */
    REVOKE("revoke", "enrollment:manage") {
        @Override
        public Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped) {
            return agent.isRevoked()
                    ? obstacle("revoked", "the agent is already revoked")
                    : Optional.empty();
        }
    },

    /** Revokes the agent's host, and deletes its agents. */
    DECOMMISSION("decommission", "enrollment:manage") {
        @Override
        public Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped) {
            return Optional.empty();
        }
    },

    /** Forgets an agent that does not come back, with its history. */
    DELETE("delete", "agents:delete") {
        @Override
        public Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped) {
            return agent.connection().online()
                    ? obstacle(
                            "online",
                            "the agent is connected and would reappear immediately; stop it on its host first")
                    : Optional.empty();
        }
    };

    /** The bit of OpAMP {@code AgentCapabilities}. */
    private static final long ACCEPTS_RESTART_COMMAND = 0x400;

    private final String text;
    private final String permission;

    AgentAction(String text, String permission) {
        this.text = text;
        this.permission = permission;
    }

    /**
     * Why an action is refused.
     *
     * @param code for programs
     * @param reason for people
     */
    public record Obstacle(String code, String reason) {}

    /**
     * Why the action is refused now; empty when it is not.
     *
     * @param stopped why an administrator has stopped all changes; empty while they are allowed
     */
    public abstract Optional<Obstacle> obstacle(Agent agent, Optional<String> stopped);

    /** Why the agent cannot be restarted, even while it is connected. */
    public static Optional<Obstacle> unableToRestart(Agent agent) {
        if (agent.kind() == AgentKind.BRIDGE) {
            return obstacle(
                    "bridge",
                    "an OpAMP Bridge would restart every collector that it manages; restart the workloads through Kubernetes");
        }
        if ((agent.description().capabilities() & ACCEPTS_RESTART_COMMAND) == 0) {
            return obstacle(
                    "not_supported",
                    "the agent does not accept the restart command; a supervisor does with"
                            + " capabilities.accepts_restart_command");
        }
        return Optional.empty();
    }

    static Optional<Obstacle> obstacle(String code, String reason) {
        return Optional.of(new Obstacle(code, reason));
    }

    /** Its name in paths and audit entries. */
    public String text() {
        return text;
    }

    public String permission() {
        return permission;
    }
}
