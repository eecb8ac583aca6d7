package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.AgentMessage;
import dev.myriarch.delivery.opamp.wire.AgentMessage.DescriptionReport;
import dev.myriarch.delivery.opamp.wire.AgentMessage.RemoteConfigReport;
import dev.myriarch.delivery.opamp.wire.AgentMessage.Report;
import dev.myriarch.delivery.opamp.wire.KeptAttributes;
import dev.myriarch.delivery.opamp.wire.MessageOrigin;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.Peer;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentMessages;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Messages and sessions that the tests of the decisions start from. */
public final class DecisionFixtures {
    public static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    public static final AgentId ID = new AgentId(new UUID(1, 2));
    public static final ConfigHash NEW = new ConfigHash("aa".repeat(32));
    public static final ConfigHash OLD = new ConfigHash("bb".repeat(32));

    /** What a real supervisor announces. */
    public static final long CAPABILITIES = AgentMessages.SUPERVISOR;

    static final Map<String, String> IDENTIFYING =
            Map.of("service.name", "otelcol", "service.version", "0.149.0");
    static final Map<String, String> OTHERS = Map.of("host.name", "edge-1", "os.type", "linux");

    /** A connection of an agent whose token gives no label. */
    static final MessageOrigin ORIGIN =
            new MessageOrigin(
                    new Peer(
                            new AgentAuthentication.Accepted(
                                    "token:1", Optional.empty(), Map.of(), false),
                            "192.0.2.1",
                            OpampTransport.WEBSOCKET,
                            Optional.empty()),
                    "replica-1",
                    Optional.empty(),
                    false);

    private DecisionFixtures() {}

    static AgentMessage heartbeat(long sequence) {
        return message(sequence, Report.empty());
    }

    static AgentMessage message(long sequence, Report report) {
        return new AgentMessage(ID, sequence, CAPABILITIES, false, false, report);
    }

    static AgentMessage described(long sequence) {
        return message(sequence, description(IDENTIFYING, OTHERS));
    }

    static Report description(Map<String, String> identifying, Map<String, String> others) {
        return new Report(
                Optional.of(
                        new DescriptionReport(
                                new KeptAttributes(identifying, List.of(), List.of()),
                                new KeptAttributes(others, List.of(), List.of()))),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static AgentMessage status(long sequence, ConfigHash hash, RemoteConfigStatus status) {
        return message(
                sequence,
                new Report(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new RemoteConfigReport(Optional.of(hash), status, "")),
                        Optional.empty()));
    }

    /** A session in the middle of its life: the next sequence number is 8. */
    static SessionState session(KnownAgent agent) {
        return SessionState.start(ID, OpampTransport.WEBSOCKET, agent, NOW).withSequence(7);
    }

    static SessionState pooled(KnownAgent agent) {
        return SessionState.start(ID, OpampTransport.HTTP, agent, NOW).withSequence(7);
    }

    static KnownAgent collector(
            Optional<ConfigHash> desired, Optional<Reported.RemoteConfig> status) {
        return new KnownAgent(
                true,
                AgentKind.COLLECTOR,
                CAPABILITIES,
                DescriptionSummary.of(IDENTIFYING, OTHERS),
                new KnownAgent.Wanted(Optional.of("edge"), desired, Optional.empty()),
                status,
                KnownAgent.Contents.NOTHING,
                Upkeep.NONE);
    }

    static Optional<Reported.RemoteConfig> reported(ConfigHash hash, RemoteConfigStatus status) {
        return Optional.of(new Reported.RemoteConfig(Optional.of(hash), status, "", NOW));
    }
}
