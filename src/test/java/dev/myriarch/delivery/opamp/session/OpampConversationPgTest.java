package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentDisconnect;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.AvailableComponents;
import dev.myriarch.lib.proto.ComponentDetails;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.ServerErrorResponseType;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.Severity;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OpampConversationPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ONE = new AgentId(new UUID(1, 1));
    private static final AgentId TWO = new AgentId(new UUID(2, 2));

    private final SessionHarness harness = new SessionHarness(DATABASE);

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private static AgentToServer.Builder message(AgentId id, long sequence) {
        return AgentMessages.of(id, sequence);
    }

    private static AgentToServer described(AgentId id, long sequence, String host) {
        return described(id, sequence, Map.of("service.name", "otelcol", "host.name", host));
    }

    private static AgentToServer described(
            AgentId id, long sequence, Map<String, String> attributes) {
        AgentDescription.Builder description = AgentDescription.newBuilder();
        attributes.forEach((key, value) ->
                description.addNonIdentifyingAttributes(AgentMessages.attribute(key, value)));
        return message(id, sequence).setAgentDescription(description).build();
    }

    private static AgentId newUid(ServerToAgent answer) {
        assertThat(answer.getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        return AgentId.ofBytes(answer.getAgentIdentification().getNewInstanceUid().toByteArray())
                .orElseThrow();
    }

    private OpampConversation from(String credential, String address, SessionHarness.Sent channel) {
        return harness.conversation(
                new AgentAuthentication.Accepted(credential, Optional.empty(), Map.of(), false),
                address,
                OpampTransport.WEBSOCKET,
                channel);
    }

    @Test
    void aBadInstanceUidIsABadRequestThatHoldsNothingElse() {
        AgentToServer bad =
                AgentToServer.newBuilder().setInstanceUid(ByteString.copyFromUtf8("short")).build();
        ServerToAgent answer = SessionHarness.answer(harness.websocket(), bad);
        assertThat(answer.getErrorResponse().getType())
                .isEqualTo(ServerErrorResponseType.ServerErrorResponseType_BadRequest);
        assertThat(answer.toBuilder().clearErrorResponse().build())
                .isEqualTo(ServerToAgent.newBuilder().setInstanceUid(bad.getInstanceUid()).build());
    }

    @Test
    void aHeartbeatAsksTheDatabaseNothing() {
        harness.desired = Optional.of(harness.render("a: 1\n"));
        OpampConversation conversation = harness.websocket();
        SessionHarness.answer(conversation, described(ONE, 0, "edge-1"));
        harness.database.takeStatements();
        for (int i = 1; i <= 9; i++) {
            harness.clock.advance(Duration.ofSeconds(30));
            ServerToAgent answer = SessionHarness.answer(conversation, message(ONE, i).build());
            assertThat(answer.getFlags()).isZero();
            // The agent never reports a status, so it is offered again, but not all the time.
            if (answer.hasRemoteConfig()) {
                assertThat(i % 2).isZero();
                assertThat(harness.database.takeStatements()).hasSize(1);
            }
            assertThat(harness.database.takeStatements()).isEmpty();
        }
        harness.clock.advance(Duration.ofSeconds(30));
        SessionHarness.answer(conversation, message(ONE, 10).build());
        // Five minutes are over: the stored agent is read once, and once an offer is an event.
        assertThat(harness.database.takeStatements()).hasSize(2);
    }

    /** What it says meanwhile is not lost: it is asked for everything as soon as it rests. */
    @Test
    void anAgentThatNeverRestsIsNotWrittenDownAllTheTime() {
        OpampConversation conversation = harness.websocket();
        int refused = 0;
        for (int i = 0; i < 1000; i++) {
            refused +=
                    SessionHarness.answer(conversation, described(ONE, i, "edge-" + i))
                                    .hasErrorResponse()
                            ? 1
                            : 0;
        }
        assertThat(refused).isEqualTo(700);
        SessionHarness.answer(harness.websocket(), described(TWO, 0, "edge-2"));
        assertThat(harness.store.find(TWO)).isPresent();

        harness.clock.advance(Duration.ofSeconds(30));
        assertThat(SessionHarness.answer(conversation, message(ONE, 1000).build()).getFlags())
                .isEqualTo(ServerMessages.FULL_STATE);
        SessionHarness.answer(conversation, described(ONE, 1001, "edge-1"));
        assertThat(harness.store.find(ONE).orElseThrow().description().hostName())
                .isEqualTo("edge-1");
    }

    @Test
    void aConfigurationThatIsNotStoredIsLookedForOncePerMinute() {
        harness.desired = Optional.of(new ConfigHash("cc".repeat(32)));
        OpampConversation conversation = harness.websocket();
        assertThat(
                        SessionHarness.answer(conversation, described(ONE, 0, "edge-1"))
                                .hasRemoteConfig())
                .isFalse();
        harness.rendered.put(harness.desired.orElseThrow(), new byte[] {'x'});
        harness.clock.advance(Duration.ofSeconds(30));
        assertThat(SessionHarness.answer(conversation, message(ONE, 1).build()).hasRemoteConfig())
                .isFalse();
        harness.clock.advance(Duration.ofSeconds(30));
        assertThat(SessionHarness.answer(conversation, message(ONE, 2).build()).hasRemoteConfig())
                .isTrue();
    }

    @Test
    void aConfigurationThatCouldNotBeReadOrNotedIsOfferedWithTheNextAnswer() {
        harness.desired = Optional.of(harness.render("a: 1\n"));
        OpampConversation conversation = harness.websocket();
        harness.renderedAway = true;
        assertThat(
                        SessionHarness.answer(conversation, described(ONE, 0, "edge-1"))
                                .hasErrorResponse())
                .isTrue();
        harness.renderedAway = false;
        harness.database.setFailing(sql -> sql.contains("INTO agent_events"));
        assertThat(SessionHarness.answer(conversation, message(ONE, 1).build()).hasErrorResponse())
                .isTrue();
        harness.database.setAway(false);
        assertThat(SessionHarness.answer(conversation, message(ONE, 2).build()).hasRemoteConfig())
                .isTrue();
        assertThat(SessionHarness.answer(conversation, message(ONE, 3).build()).hasRemoteConfig())
                .isFalse();
        assertThat(harness.eventTypes(ONE)).containsOnlyOnce("config_offered");
    }

    @Test
    void anEmptyConfigurationIsNeverSent() {
        ConfigHash hash = new ConfigHash("cc".repeat(32));
        harness.rendered.put(hash, new byte[0]);
        harness.desired = Optional.of(hash);
        assertThat(
                        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"))
                                .hasRemoteConfig())
                .isFalse();
    }

    @Test
    void aNewerConnectionReplacesTheOlderOne() {
        SessionHarness.Sent older = new SessionHarness.Sent();
        OpampConversation first = from("token:1", "192.0.2.1", older);
        SessionHarness.answer(first, described(ONE, 0, "edge-1"));
        OpampConversation second = harness.websocket();
        SessionHarness.answer(second, message(ONE, 1).build());
        Await.until("closed", Duration.ofSeconds(5), () -> older.closes.equals(List.of(1008)));
        first.end(Presence.Ending.of(DisconnectCause.NETWORK));
        assertThat(harness.agent(ONE).connection().online()).isTrue();
        second.end(Presence.Ending.of(DisconnectCause.NETWORK));
        assertThat(harness.agent(ONE).connection().online()).isFalse();
    }

    @Test
    void whatAReplacedConnectionStillSaysClosesIt() {
        OpampConversation first = harness.websocket();
        SessionHarness.answer(first, described(ONE, 0, "edge-1"));
        SessionHarness.answer(harness.websocket(), message(ONE, 1).build());
        assertThat(first.receive(message(ONE, 1).build()))
                .isInstanceOf(OpampConversation.Reply.Close.class);
    }

    @Test
    void aConnectionSpeaksForNobodyElseOnceItsAgentIsGone() {
        OpampConversation conversation = harness.websocket();
        SessionHarness.answer(conversation, described(ONE, 0, "edge-1"));
        AgentToServer goodBye =
                message(ONE, 1).setAgentDisconnect(AgentDisconnect.newBuilder()).build();
        SessionHarness.answer(conversation, goodBye);
        assertThat(conversation.receive(described(TWO, 0, "edge-2")))
                .isInstanceOf(OpampConversation.Reply.Close.class);
        assertThat(harness.agents()).isEqualTo(1);
        // Who said good-bye may come back.
        SessionHarness.answer(conversation, message(ONE, 2).build());
        assertThat(harness.agent(ONE).connection().online()).isTrue();
    }

    @Test
    void aConnectionThatWasRefusedForOneAgentTriesNoOther() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        OpampConversation thief = from("token:2", "192.0.2.9", new SessionHarness.Sent());
        SessionHarness.answer(thief, described(ONE, 0, "edge-1"));
        assertThat(thief.receive(described(TWO, 0, "edge-2")))
                .isInstanceOf(OpampConversation.Reply.Close.class);
        assertThat(harness.agents()).isEqualTo(1);
    }

    @Test
    void anAgentThatWasTakenForLostIsOnlineAgainAndThatIsTold() {
        OpampConversation conversation = harness.websocket();
        SessionHarness.answer(conversation, described(ONE, 0, "edge-1"));
        Instant now = harness.clock.instant();
        assertThat(
                        harness.store.markStaleOffline(
                                now.plusSeconds(1),
                                now,
                                id ->
                                        AgentEventType.DISCONNECTED.event(
                                                id, now, Severity.WARNING, "silent", Map.of())))
                .containsExactly(ONE);
        harness.bus.clear();
        harness.sessions.find(ONE).orElseThrow().wantRefresh();
        SessionHarness.answer(conversation, message(ONE, 1).build());
        assertThat(harness.agent(ONE).connection().online()).isTrue();
        assertThat(harness.bus.published())
                .containsExactly(new BusEvent.AgentStateChanged(List.of(ONE)));
    }

    @Test
    void anotherCredentialIsRefusedWithoutADatabaseForAMinute() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        OpampConversation thief = from("token:2", "192.0.2.9", new SessionHarness.Sent());
        SessionHarness.answer(thief, described(ONE, 0, "edge-1"));
        harness.database.takeStatements();
        for (int i = 1; i < 4; i++) {
            ServerToAgent answer = SessionHarness.answer(thief, described(ONE, i, "edge-1"));
            assertThat(answer.getErrorResponse().getErrorMessage()).contains("re-enroll");
        }
        assertThat(harness.database.takeStatements()).isEmpty();
        harness.clock.advance(Duration.ofMinutes(1));
        SessionHarness.answer(thief, described(ONE, 4, "edge-1"));
        // One looks, one counts the claim.
        assertThat(harness.database.takeStatements()).hasSize(2);
        assertThat(harness.eventTypes(ONE)).containsOnlyOnce("identity_conflict");
        assertThat(harness.audited())
                .containsExactly(
                        refused(
                                "token:2",
                                "agent.identity_conflict",
                                Map.of(
                                        "reason", "another credential claims this agent",
                                        "remoteAddress", "192.0.2.9")));
        assertThat(harness.sessions.find(ONE).orElseThrow().peer().credential().credential())
                .isEqualTo("token:1");
    }

    /** What the audit log holds about {@link #ONE}. */
    private static AuditEvent refused(String actor, String action, Map<String, String> details) {
        return new AuditEvent(
                DecisionFixtures.NOW,
                actor,
                action,
                "agent",
                ONE.toString(),
                false,
                Value.ofTexts(details));
    }

    @Test
    void aClaimWithoutAnyCredentialIsAnonymous() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        SessionHarness.answer(
                from("none", "192.0.2.9", new SessionHarness.Sent()), described(ONE, 0, "edge-1"));
        assertThat(harness.audited()).extracting(AuditEvent::actor).containsExactly("anonymous");
    }

    @Test
    void aConflictThatCouldNotBeRecordedIsRecordedTheNextTime() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        OpampConversation thief = from("token:2", "192.0.2.9", new SessionHarness.Sent());
        harness.database.setFailing(sql -> sql.contains("INTO audit_events"));
        assertThat(
                        SessionHarness.answer(thief, described(ONE, 0, "edge-1"))
                                .getErrorResponse()
                                .getType())
                .isEqualTo(ServerErrorResponseType.ServerErrorResponseType_Unavailable);
        harness.database.setAway(false);
        SessionHarness.answer(thief, described(ONE, 1, "edge-1"));
        assertThat(harness.audited())
                .extracting(AuditEvent::action)
                .containsExactly("agent.identity_conflict");
        assertThat(harness.eventTypes(ONE)).containsOnlyOnce("identity_conflict");
    }

    @Test
    void aCopiedMachineGetsAUidOfItsOwnAndTheOriginalStays() {
        SessionHarness.Sent original = new SessionHarness.Sent();
        OpampConversation first = from("token:1", "192.0.2.1", original);
        SessionHarness.answer(first, described(ONE, 0, "edge-1"));
        OpampConversation copy = harness.websocket();
        AgentId given = newUid(SessionHarness.answer(copy, described(ONE, 0, "edge-2")));
        assertThat(newUid(SessionHarness.answer(copy, described(ONE, 1, "edge-2"))))
                .isEqualTo(given);
        assertThat(original.closes).isEmpty();
        assertThat(harness.eventTypes(ONE)).containsOnlyOnce("identity_conflict");
        assertThat(harness.audited())
                .containsExactly(
                        refused(
                                "token:1",
                                "agent.identity_conflict",
                                Map.of(
                                        "reason",
                                        "host edge-2 claims the instance UID of edge-1, which is"
                                                + " online; it gets its own",
                                        "remoteAddress",
                                        "192.0.2.1")));

        SessionHarness.answer(copy, described(given, 2, "edge-2"));
        assertThat(harness.agent(given).description().hostName()).isEqualTo("edge-2");
        assertThat(harness.agent(ONE).description().hostName()).isEqualTo("edge-1");
        SessionHarness.answer(first, message(ONE, 1).build());
    }

    @Test
    void aCopiedSupervisorGetsItsUidOnlyAfterItHasStartedItsCollector() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        OpampConversation copy = harness.websocket();
        AgentToServer starting =
                described(ONE, 0, "edge-2").toBuilder()
                        .setHealth(ComponentHealth.getDefaultInstance())
                        .build();

        assertThat(SessionHarness.answer(copy, starting)).isEqualTo(ServerMessages.to(ONE).build());
        AgentId given = newUid(SessionHarness.answer(copy, message(ONE, 1).build()));

        SessionHarness.answer(copy, described(given, 2, "edge-2"));
        assertThat(harness.agent(given).description().hostName()).isEqualTo("edge-2");
        assertThat(harness.agent(ONE).description().hostName()).isEqualTo("edge-1");
    }

    @Test
    void aCopyThatTellsItsHostLateGetsAUidOfItsOwn() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        OpampConversation copy = harness.websocket();
        SessionHarness.answer(copy, message(ONE, 7).build());
        AgentId given = newUid(SessionHarness.answer(copy, described(ONE, 8, "edge-2")));
        assertThat(given).isNotEqualTo(ONE);
        assertThat(harness.sessions.find(ONE)).isEmpty();
    }

    @Test
    void aRebootedHostUnderItsOldNameIsNoCopy() {
        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        ServerToAgent answer =
                SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));
        assertThat(answer.hasAgentIdentification()).isFalse();
    }

    @Test
    void polledCopiesAreToldApartByAddressAndHost() {
        SessionHarness.answer(polling("192.0.2.1"), described(ONE, 0, "edge-1"));
        assertThat(
                        SessionHarness.answer(polling("192.0.2.2"), described(ONE, 1, "edge-1"))
                                .hasAgentIdentification())
                .isFalse();
        newUid(SessionHarness.answer(polling("192.0.2.2"), described(ONE, 2, "edge-2")));
        assertThat(harness.sessions.find(ONE)).isPresent();
    }

    private OpampConversation polling(String address) {
        return harness.conversation(
                SessionHarness.TOKEN, address, OpampTransport.HTTP, new SessionHarness.Sent());
    }

    @Test
    void anAgentWithoutUidIsGivenOne() {
        OpampConversation conversation = harness.websocket();
        AgentToServer asking = message(ONE, 0).setFlags(1).build();
        AgentId given = newUid(SessionHarness.answer(conversation, asking));
        assertThat(given.uuid().version()).isEqualTo(7);
        SessionHarness.answer(conversation, described(given, 1, "edge-1"));
        assertThat(harness.agents()).isEqualTo(1);
    }

    @Test
    void aMultiplexingTokenSpeaksForManyAgents() {
        SessionHarness.Sent channel = new SessionHarness.Sent();
        OpampConversation gateway =
                harness.conversation(
                        new AgentAuthentication.Accepted(
                                "token:1", Optional.empty(), Map.of(), true),
                        "192.0.2.1",
                        OpampTransport.WEBSOCKET,
                        channel);
        SessionHarness.answer(gateway, described(ONE, 0, "edge-1"));
        SessionHarness.answer(gateway, described(TWO, 0, "edge-2"));
        assertThat(harness.agents()).isEqualTo(2);
        // One of them connects by itself; the gateway goes on for the other.
        SessionHarness.answer(harness.websocket(), message(ONE, 1).build());
        assertThat(channel.closes).isEmpty();
        assertThat(SessionHarness.answer(gateway, message(TWO, 1).build()).hasErrorResponse())
                .isFalse();
        gateway.end(Presence.Ending.of(DisconnectCause.NETWORK));
        assertThat(harness.agent(ONE).connection().online()).isTrue();
        assertThat(harness.agent(TWO).connection().online()).isFalse();
    }

    @Test
    void pollsUnderEverNewUidsLeavePlacesForConnections() {
        for (int poll = 0; poll < SessionHarness.SHARED_SESSIONS; poll++) {
            assertThat(isPollAnswered(new AgentId(new UUID(9, poll)))).isTrue();
        }
        assertThat(isPollAnswered(TWO)).isFalse();

        SessionHarness.answer(harness.websocket(), described(ONE, 0, "edge-1"));

        assertThat(harness.agent(ONE).connection().online()).isTrue();
    }

    private boolean isPollAnswered(AgentId id) {
        OpampConversation poll =
                harness.conversation(
                        SessionHarness.TOKEN,
                        "192.0.2.9",
                        OpampTransport.HTTP,
                        new SessionHarness.Sent());
        return !SessionHarness.answer(poll, message(id, 0).build()).hasErrorResponse();
    }

    @Test
    void afterAFailureTheAgentIsAskedForEverything() {
        OpampConversation conversation = harness.websocket();
        harness.database.setAway(true);
        ServerToAgent lost = SessionHarness.answer(conversation, described(ONE, 0, "edge-1"));
        assertThat(lost.getErrorResponse().getType())
                .isEqualTo(ServerErrorResponseType.ServerErrorResponseType_Unavailable);
        harness.database.setAway(false);
        assertThat(harness.sessions.size()).isZero();
        SessionHarness.answer(conversation, described(ONE, 1, "edge-1"));

        harness.database.setAway(true);
        SessionHarness.answer(conversation, described(ONE, 2, "edge-9"));
        // A heartbeat needs no database.
        assertThat(SessionHarness.answer(conversation, message(ONE, 3).build()).getFlags())
                .isEqualTo(ServerMessages.FULL_STATE);
        harness.database.setAway(false);
        SessionHarness.answer(conversation, described(ONE, 4, "edge-9"));
        assertThat(harness.agent(ONE).description().hostName()).isEqualTo("edge-9");
    }

    @Test
    void anAgentThatWasDeletedRegistersAgain() {
        OpampConversation conversation = harness.websocket();
        SessionHarness.answer(conversation, described(ONE, 0, "edge-1"));
        harness.forget(ONE);
        harness.sessions.find(ONE).orElseThrow().wantRefresh();
        assertThat(SessionHarness.answer(conversation, message(ONE, 1).build()).getFlags())
                .isEqualTo(ServerMessages.FULL_STATE);
        SessionHarness.answer(conversation, described(ONE, 2, "edge-1"));
        assertThat(harness.agent(ONE).connection().online()).isTrue();
    }

    @Test
    void aBridgeIsLockedUntilItsFleetManagesIt() {
        harness.desired = Optional.of(harness.render("a: 1\n"));
        Map<String, String> standalone =
                Map.of("service.name", "workload", Brand.BRIDGE_MODE_ATTRIBUTE, "standalone");
        OpampConversation conversation = harness.websocket();
        assertThat(
                        SessionHarness.answer(conversation, described(ONE, 0, standalone))
                                .hasRemoteConfig())
                .isFalse();
        SessionHarness.answer(conversation, message(ONE, 1).build());
        assertThat(harness.eventTypes(ONE)).containsOnlyOnce("bridge_locked");
        assertThat(harness.audited())
                .containsExactly(
                        refused(
                                "system",
                                "agent.bridge_held_back",
                                Map.of(
                                        "action",
                                        "offer_config",
                                        "reason",
                                        "the fleet does not set spec.bridge.manage, so the Bridge"
                                                + " is locked")));
        harness.bridgeManaged = true;
        assertThat(SessionHarness.answer(conversation, message(ONE, 2).build()).hasRemoteConfig())
                .isTrue();
    }

    private static final ByteString SET_NAME = ByteString.copyFromUtf8("otelcol-0.149.0");

    private static AgentToServer named(AgentId id, long sequence) {
        return described(id, sequence, "edge-1").toBuilder()
                .setAvailableComponents(AvailableComponents.newBuilder().setHash(SET_NAME))
                .build();
    }

    private static AgentToServer contains(AgentId id, long sequence, String receiver) {
        return message(id, sequence)
                .setAvailableComponents(
                        AvailableComponents.newBuilder()
                                .setHash(SET_NAME)
                                .putComponents(
                                        "receivers",
                                        ComponentDetails.newBuilder()
                                                .putSubComponentMap(
                                                        receiver,
                                                        ComponentDetails.getDefaultInstance())
                                                .build()))
                .build();
    }

    private Map<String, List<String>> components(AgentId id) {
        return harness.agent(id)
                .reported()
                .components()
                .map(Reported.Components::set)
                .flatMap(harness.store::components)
                .orElse(Map.of());
    }

    @Test
    void noAgentSpeaksForTheComponentsOfAnother() {
        OpampConversation liar = harness.websocket();
        SessionHarness.answer(liar, named(ONE, 0));
        SessionHarness.answer(liar, contains(ONE, 1, "nop"));

        OpampConversation honest = harness.websocket();
        assertThat(SessionHarness.answer(honest, named(TWO, 0)).getFlags())
                .isEqualTo(ServerMessages.COMPONENTS);
        assertThat(components(TWO)).isEmpty();
        assertThat(SessionHarness.answer(honest, contains(TWO, 1, "otlp")).getFlags()).isZero();

        SessionHarness.answer(liar, contains(ONE, 2, "nop"));
        assertThat(components(ONE)).isEqualTo(Map.of("receivers", List.of("nop")));
        assertThat(components(TWO)).isEqualTo(Map.of("receivers", List.of("otlp")));
    }

    @Test
    void componentsAreAskedForUntilTheyComeAndNotAgainAfterwards() {
        // With a fleet, so that the next connection has no reason to look for one.
        harness.desired = Optional.of(harness.render("a: configuration"));
        OpampConversation conversation = harness.websocket();
        assertThat(SessionHarness.answer(conversation, named(ONE, 0)).getFlags())
                .isEqualTo(ServerMessages.COMPONENTS);
        harness.clock.advance(Duration.ofSeconds(59));
        assertThat(SessionHarness.answer(conversation, message(ONE, 1).build()).getFlags())
                .isZero();
        harness.clock.advance(Duration.ofSeconds(1));
        assertThat(SessionHarness.answer(conversation, message(ONE, 2).build()).getFlags())
                .isEqualTo(ServerMessages.COMPONENTS);
        int assignments = harness.assigned.size();
        SessionHarness.answer(conversation, contains(ONE, 3, "otlp"));
        assertThat(harness.assigned).hasSize(assignments + 1);
        harness.clock.advance(Duration.ofMinutes(2));
        assertThat(SessionHarness.answer(conversation, message(ONE, 4).build()).getFlags())
                .isZero();

        // What the agent calls its set outlives the connection.
        assertThat(SessionHarness.answer(harness.websocket(), named(ONE, 0)).getFlags()).isZero();
        assertThat(harness.assigned).hasSize(assignments + 1);
    }
}
