package dev.myriarch.fleet.agent.api;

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
import java.util.UUID;

/** An agent as it should be, and ways to make it otherwise. */
public final class SampleAgents {
    static final Instant NOW = Instant.parse("2026-01-31T12:00:00.500Z");
    public static final AgentId ID =
            new AgentId(UUID.fromString("019c1400-0000-7000-8000-000000000001"));
    static final ConfigHash OLD = new ConfigHash("11".repeat(32));
    static final ConfigHash NEW = new ConfigHash("22".repeat(32));
    static final long CAPABILITIES = 0b1_1000_0000_0111;

    private SampleAgents() {}

    public static Agent healthy() {
        return new Agent(
                ID,
                AgentKind.COLLECTOR,
                description(CAPABILITIES),
                online(),
                reported(),
                assignment("in_sync", Optional.of(NEW), Optional.of(NEW)),
                "token:1",
                NOW,
                Upkeep.NONE,
                AgentLinks.NONE);
    }

    static Description description(long capabilities) {
        return new Description(
                Map.of("service.name", "otelcol-contrib", "service.version", "v0.150.0"),
                Map.of("host.name", "edge-1", "os.type", "linux"),
                Map.of("site", "berlin"),
                Map.of("site", "berlin"),
                capabilities);
    }

    static Connection online() {
        return new Connection(
                true,
                Optional.of("replica-1"),
                Optional.of("websocket"),
                Optional.of("192.0.2.1"),
                Optional.of(NOW),
                Optional.empty(),
                Optional.empty(),
                Optional.of(NOW),
                "",
                0,
                Optional.empty());
    }

    static Reported reported() {
        return new Reported(
                Optional.of(true),
                Optional.empty(),
                Optional.of(NOW),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                ReportedFields.NONE);
    }

    static Assignment assignment(
            String sync, Optional<ConfigHash> assigned, Optional<ConfigHash> desired) {
        return new Assignment(
                Optional.of("edge"),
                assigned,
                desired,
                sync.equals("failed") ? desired : Optional.empty(),
                Optional.empty(),
                "",
                Optional.of(NOW),
                sync,
                Assignment.Offer.NONE);
    }
}
