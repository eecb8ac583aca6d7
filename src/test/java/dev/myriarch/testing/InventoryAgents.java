package dev.myriarch.testing;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentLinks;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.Connection;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Agents as the inventory gives them, without a database. */
public final class InventoryAgents {
    private static final Instant CREATED = Instant.parse("2026-03-01T10:00:00Z");

    private InventoryAgents() {}

    /** An agent that is online and reported nothing but these attributes. */
    public static Agent online(
            AgentId id, AgentKind kind, Map<String, String> attributes, Assignment assignment) {
        return new Agent(
                id,
                kind,
                new Description(Map.of(), attributes, Map.of(), Map.of(), 0),
                new Connection(
                        true,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        0,
                        Optional.empty()),
                new Reported(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        ReportedFields.NONE),
                assignment,
                "token:1",
                CREATED,
                Upkeep.NONE,
                AgentLinks.NONE);
    }

    /** An assignment without failure and error. */
    public static Assignment assignment(
            Optional<String> fleet, Optional<ConfigHash> assigned, Optional<ConfigHash> desired) {
        return new Assignment(
                fleet,
                assigned,
                desired,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                "",
                Assignment.Offer.NONE);
    }

    public static Agent with(Agent agent, Description description) {
        return new Agent(
                agent.id(),
                agent.kind(),
                description,
                agent.connection(),
                agent.reported(),
                agent.assignment(),
                agent.credential(),
                agent.createdAt(),
                agent.upkeep(),
                agent.links());
    }

    public static Agent with(Agent agent, Connection connection) {
        return new Agent(
                agent.id(),
                agent.kind(),
                agent.description(),
                connection,
                agent.reported(),
                agent.assignment(),
                agent.credential(),
                agent.createdAt(),
                agent.upkeep(),
                agent.links());
    }

    public static Agent with(Agent agent, Reported reported) {
        return new Agent(
                agent.id(),
                agent.kind(),
                agent.description(),
                agent.connection(),
                reported,
                agent.assignment(),
                agent.credential(),
                agent.createdAt(),
                agent.upkeep(),
                agent.links());
    }

    public static Agent with(Agent agent, Assignment assignment) {
        return new Agent(
                agent.id(),
                agent.kind(),
                agent.description(),
                agent.connection(),
                agent.reported(),
                assignment,
                agent.credential(),
                agent.createdAt(),
                agent.upkeep(),
                agent.links());
    }

    public static Agent with(Agent agent, Upkeep upkeep) {
        return new Agent(
                agent.id(),
                agent.kind(),
                agent.description(),
                agent.connection(),
                agent.reported(),
                agent.assignment(),
                agent.credential(),
                agent.createdAt(),
                upkeep,
                agent.links());
    }
}
