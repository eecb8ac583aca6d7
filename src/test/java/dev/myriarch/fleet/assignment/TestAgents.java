package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.InventoryAgents;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Agents for tests. */
final class TestAgents {
    static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    static final Assignment NONE = assignment(Optional.empty(), Optional.empty(), Optional.empty());

    private TestAgents() {}

    static AgentId id(int number) {
        return new AgentId(new UUID(0x0190_0000_0000_7000L, 0x8000_0000_0000_0000L | number));
    }

    static Agent linux(int number, Assignment assignment) {
        return agent(number, AgentKind.COLLECTOR, Map.of("os.type", "linux"), assignment);
    }

    static Agent agent(
            int number, AgentKind kind, Map<String, String> attributes, Assignment assignment) {
        return InventoryAgents.online(id(number), kind, attributes, assignment);
    }

    static Assignment assignment(
            Optional<String> fleet, Optional<ConfigHash> assigned, Optional<ConfigHash> desired) {
        return InventoryAgents.assignment(fleet, assigned, desired);
    }
}
