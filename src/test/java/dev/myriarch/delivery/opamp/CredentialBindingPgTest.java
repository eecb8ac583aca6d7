package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An agent belongs to the credential of its first registration, until somebody says otherwise. */
class CredentialBindingPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID = new AgentId(new UUID(1, 1));
    private static final UUID FIRST = new UUID(3, 1);
    private static final UUID SECOND = new UUID(3, 2);

    private final SessionHarness harness =
            new SessionHarness(DATABASE, TestSettings.rebinding("r1", true));
    private long sequence;

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private static OpampConversation with(SessionHarness harness, UUID token) {
        return harness.conversation(
                new AgentAuthentication.Accepted(
                        "token:" + token,
                        Optional.of(token),
                        Map.of("ring", "" + token.getLeastSignificantBits()),
                        false),
                "192.0.2.1",
                OpampTransport.WEBSOCKET,
                new SessionHarness.Sent());
    }

    private AgentToServer message() {
        return AgentMessages.of(ID, sequence++)
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addNonIdentifyingAttributes(
                                        AgentMessages.attribute("host.name", "edge-1")))
                .build();
    }

    private boolean accepts(SessionHarness on, UUID token) {
        return !SessionHarness.answer(with(on, token), message()).hasErrorResponse();
    }

    private List<String> auditedActions() {
        return harness.audited().stream().map(AuditEvent::action).toList();
    }

    @Test
    void anotherValidTokenIsTurnedAwayAndShown() {
        assertThat(accepts(harness, FIRST)).isTrue();
        assertThat(accepts(harness, SECOND)).isFalse();
        assertThat(harness.agent(ID).credential()).isEqualTo("token:" + FIRST);
        assertThat(auditedActions()).containsExactly("agent.identity_conflict");
        Upkeep.Conflict conflict = harness.agent(ID).upkeep().conflict().orElseThrow();
        assertThat(conflict.count()).isEqualTo(1);
        assertThat(conflict.isQuarantine()).isFalse();
        assertThat(conflict.reason()).isEqualTo("another credential claims this agent");
    }

    @Test
    void claimsThatComeAgainAndAgainAreAQuarantineUntilTheyStop() {
        assertThat(accepts(harness, FIRST)).isTrue();
        for (int i = 0; i < 20; i++) {
            assertThat(accepts(harness, SECOND)).isFalse();
            harness.clock.advance(Duration.ofSeconds(10));
        }
        Upkeep.Conflict conflict = harness.agent(ID).upkeep().conflict().orElseThrow();
        assertThat(conflict.isQuarantine()).isTrue();
        // Stored once a minute, and told once in ten.
        assertThat(conflict.count()).isEqualTo(19);
        assertThat(harness.eventTypes(ID)).containsOnlyOnce("identity_conflict");

        harness.clock.advance(Duration.ofMinutes(59));
        assertThat(harness.manager.expire()).isEmpty();
        harness.clock.advance(Duration.ofMinutes(1));
        assertThat(harness.manager.expire()).containsExactly(ID);
        assertThat(harness.agent(ID).upkeep().conflict()).isEmpty();
    }

    @Test
    void anAgentWhoseTokenIsRevokedMovesToAValidOne() {
        assertThat(accepts(harness, FIRST)).isTrue();
        harness.endedTokens.add(FIRST);
        assertThat(accepts(harness, SECOND)).isTrue();
        assertThat(harness.agent(ID).credential()).isEqualTo("token:" + SECOND);
        assertThat(auditedActions()).containsExactly("agent.rebind");
        assertThat(harness.audited().getFirst().success()).isTrue();
        assertThat(harness.eventTypes(ID)).contains("credential_rebound");
        // The way back is closed, because the second token is valid.
        assertThat(accepts(harness, FIRST)).isFalse();
    }

    @Test
    void anAgentDoesNotMoveWithoutItsAuditEntry() {
        assertThat(accepts(harness, FIRST)).isTrue();
        harness.endedTokens.add(FIRST);
        harness.database.update(
                "ALTER TABLE audit_events ADD CONSTRAINT broken CHECK (action <> 'agent.rebind')",
                _ -> {});
        try {
            assertThat(accepts(harness, SECOND)).isFalse();
        } finally {
            harness.database.update("ALTER TABLE audit_events DROP CONSTRAINT broken", _ -> {});
        }

        assertThat(harness.agent(ID).credential()).isEqualTo("token:" + FIRST);
        assertThat(harness.eventTypes(ID)).doesNotContain("credential_rebound");
    }

    @Test
    void anAgentTakesTheLabelsOfTheTokenThatItIsBoundTo() {
        assertThat(accepts(harness, FIRST)).isTrue();
        assertThat(harness.agent(ID).description().tokenLabels()).isEqualTo(Map.of("ring", "1"));
        harness.assigned.clear();
        harness.endedTokens.add(FIRST);
        assertThat(accepts(harness, SECOND)).isTrue();
        assertThat(harness.agent(ID).description().tokenLabels()).isEqualTo(Map.of("ring", "2"));
        assertThat(harness.assigned).as("fleets may select by labels").containsExactly(ID);

        assertThat(harness.store.releaseCredential(ID, harness.clock.instant())).isTrue();
        assertThat(accepts(harness, FIRST)).isTrue();
        assertThat(harness.agent(ID).description().tokenLabels()).isEqualTo(Map.of("ring", "1"));
        assertThat(harness.assigned).containsExactly(ID, ID);
    }

    @Test
    void withoutTheSettingARevokedTokenKeepsItsAgents() {
        try (SessionHarness strict =
                new SessionHarness(DATABASE, TestSettings.rebinding("r1", false))) {
            assertThat(accepts(strict, FIRST)).isTrue();
            strict.endedTokens.add(FIRST);
            assertThat(accepts(strict, SECOND)).isFalse();
            assertThat(strict.agent(ID).credential()).isEqualTo("token:" + FIRST);
        }
    }

    @Test
    void whoHasNoTokenGetsNoAgentOfARevokedOne() {
        assertThat(accepts(harness, FIRST)).isTrue();
        harness.endedTokens.add(FIRST);
        OpampConversation anonymous =
                harness.conversation(
                        new AgentAuthentication.Accepted("none", Optional.empty(), Map.of(), false),
                        "192.0.2.1",
                        OpampTransport.WEBSOCKET,
                        new SessionHarness.Sent());
        assertThat(SessionHarness.answer(anonymous, message()).hasErrorResponse()).isTrue();
    }

    @Test
    void aReleasedAgentIsBoundToTheNextCredential() {
        assertThat(accepts(harness, FIRST)).isTrue();
        assertThat(accepts(harness, SECOND)).isFalse();
        assertThat(harness.store.releaseCredential(ID, harness.clock.instant())).isTrue();
        assertThat(harness.agent(ID).upkeep().conflict()).isEmpty();
        assertThat(accepts(harness, SECOND)).isTrue();
        assertThat(harness.agent(ID).credential()).isEqualTo("token:" + SECOND);
        assertThat(accepts(harness, FIRST)).isFalse();
    }
}
