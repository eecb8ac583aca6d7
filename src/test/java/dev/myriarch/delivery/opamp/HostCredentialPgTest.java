package dev.myriarch.delivery.opamp;

import static dev.myriarch.delivery.opamp.HostCredentialFixture.collector;
import static dev.myriarch.delivery.opamp.HostCredentialFixture.updater;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.install.api.HostStatusRoute;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.session.Presence;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.fleet.refusal.pg.RefusalStorePg;
import dev.myriarch.fleet.refusal.pg.RestoredCredentialsPg;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.auth.pg.ExpiringTokensPg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.EnrollmentTokenUse;
import dev.myriarch.platform.auth.token.HostRoute;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which agents a host credential is valid for, and when it ends. */
class HostCredentialPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String FOREIGN = "bound to another credential";

    private final HostCredentialFixture hosts = new HostCredentialFixture(DATABASE);
    private final Secret token = hosts.token("edge");

    @AfterEach
    void close() {
        hosts.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @Test
    void aCredentialHasOneCollectorAndOneUpdater() {
        Secret own = hosts.exchange(token);
        hosts.install(1, own);

        assertThat(hosts.isLinked(1)).isTrue();
        assertThat(hosts.harness.agent(collector(1)).description().labels())
                .containsEntry("token", "edge");
        assertThat(hosts.connect(collector(2), own))
                .contains("another agent is using this host credential");
        assertThat(hosts.connect(updater(2), own))
                .contains("another agent is using this host credential");
        assertThat(hosts.harness.agents()).isEqualTo(2);
        assertThat(hosts.harness.agent(collector(1)).upkeep().conflict()).isPresent();
    }

    @Test
    void aReconnectChecksItsCredentialWithoutATransaction() {
        Secret own = hosts.exchange(token);
        hosts.install(1, own);

        for (AgentId agent : List.of(collector(1), updater(1))) {
            OpampConversation connection = hosts.open(own, OpampTransport.WEBSOCKET);
            hosts.harness.database.takeStatements();
            assertThat(SessionHarness.answer(connection, hosts.hello(agent)).hasErrorResponse())
                    .isFalse();
            List<String> statements = hosts.harness.database.takeStatements();
            assertThat(statements).filteredOn(sql -> sql.contains("enrolled_hosts")).hasSize(1);
            assertThat(statements.stream().takeWhile(sql -> !sql.contains("enrolled_hosts")))
                    .doesNotContain("BEGIN");
        }
    }

    @Test
    void aReconnectIsRefusedIfItsCredentialWasRevokedAfterTheHandshake() {
        Secret own = hosts.exchange(token);
        hosts.install(1, own);
        OpampConversation connection = hosts.open(own, OpampTransport.WEBSOCKET);
        assertThat(
                        new HostCredentialStorePg(DATABASE.database())
                                .revoke(List.of(hosts.id(own)), hosts.harness.clock.instant()))
                .isOne();

        assertThat(
                        SessionHarness.answer(connection, hosts.hello(collector(1)))
                                .getErrorResponse()
                                .getErrorMessage())
                .contains(FOREIGN);
    }

    @Test
    void aNewAgentDescribesItselfBeforeItTakesTheCredential() {
        OpampConversation connection = hosts.open(hosts.exchange(token), OpampTransport.WEBSOCKET);
        assertThat(
                        SessionHarness.answer(connection, AgentMessages.of(updater(1), 7).build())
                                .getFlags())
                .isEqualTo(1);
        assertThat(SessionHarness.answer(connection, hosts.hello(updater(1))).hasErrorResponse())
                .isFalse();
    }

    @Test
    void aReinstalledHostTakesOverOnceTheOldAgentIsOffline() {
        Secret own = hosts.exchange(token);
        OpampConversation old = hosts.open(own, OpampTransport.WEBSOCKET);
        SessionHarness.answer(old, hosts.hello(collector(1)));
        old.end(Presence.Ending.of(DisconnectCause.NETWORK));

        assertThat(hosts.send(hosts.hello(collector(2), "edge-1"), own)).isEmpty();
        assertThat(hosts.connect(collector(1), own)).contains("another agent is using");
    }

    @Test
    void aCopyUnderAnotherNameDoesNotTakeOverWhileTheOriginalRestarts() {
        Secret own = hosts.exchange(token);
        for (int restart = 0; restart < 2; restart++) {
            OpampConversation original = hosts.open(own, OpampTransport.WEBSOCKET);
            assertThat(
                            SessionHarness.answer(original, hosts.hello(collector(1)))
                                    .hasErrorResponse())
                    .isFalse();
            original.end(Presence.Ending.of(DisconnectCause.NETWORK));
            assertThat(hosts.connect(collector(2), own)).contains("delete its old agents");
        }

        hosts.harness.forget(collector(1));
        assertThat(hosts.connect(collector(2), own)).isEmpty();
    }

    @Test
    void aReenrolledAgentThatTakesAnotherCredentialEndsItsOldOne() {
        Secret old = hosts.exchange(token);
        Secret neighbours = hosts.exchange(token);
        hosts.install(1, old);
        hosts.install(2, neighbours);

        reenroll(collector(1));
        assertThat(hosts.connect(collector(1), old)).isEmpty();
        assertThat(hosts.isValid(old)).isTrue();

        Secret next = hosts.exchange(token);
        List.of(collector(1), updater(1)).forEach(this::reenroll);
        hosts.install(1, next);
        assertThat(hosts.isLinked(1)).isTrue();
        assertThat(List.of(old, neighbours, next))
                .map(hosts::isValid)
                .containsExactly(false, true, true);
    }

    @Test
    void aHostWithTheSuccessorTokenRenewsItsCredentialWithoutAReenroll() {
        Secret old = hosts.exchange(token);
        hosts.install(1, old);
        Secret successor = hosts.create("next", false, Optional.of(hosts.id(token)));

        Secret next = renewWithToken(successor, old, 1).orElseThrow();
        assertThat(hosts.isValid(old)).isTrue();
        hosts.credentials.confirm(hosts.as(next));
        hosts.install(1, next);

        assertThat(hosts.isLinked(1)).isTrue();
        assertThat(hosts.isValid(old)).isFalse();
        assertThat(hosts.harness.agent(collector(1)).description().tokenLabels())
                .containsEntry("token", "next");
        assertThat(renewWithToken(successor, old, 1)).as("an ended credential").isEmpty();
        assertThatThrownBy(() -> renewWithToken(token, next, 1))
                .as("back to the old token")
                .hasMessageContaining("nor a successor");
    }

    @Test
    void aRenewalWithATokenNeedsTheHostsCredentialItsCollectorAndARelatedToken() {
        Secret own = hosts.exchange(token);
        hosts.install(1, own);
        hosts.install(2, token);
        hosts.create("next", false, Optional.of(hosts.id(token)));

        for (Secret unrelated : List.of(own, hosts.token("other"))) {
            assertThatThrownBy(() -> renewWithToken(unrelated, own, 1))
                    .hasMessageContaining("nor a successor");
        }
        assertThat(renewWithToken(token, own, 2)).isEmpty();
        assertThat(renewWithToken(token, token, 2)).isEmpty();
        assertThat(renewWithToken(token, new Secret("myre_unknown"), 1)).isEmpty();

        hosts.install(1, renewWithToken(token, own, 1).orElseThrow());
        assertThat(hosts.harness.agent(collector(1)).description().tokenLabels())
                .containsEntry("token", "edge");
    }

    @Test
    void anAdmittedTokenDoesNotRenewACredentialThatAwaitsAdmission() {
        Secret own = hosts.exchange(token);
        hosts.install(1, own);
        UUID tokenId = hosts.id(token);
        UUID ownId = hosts.id(own);
        RefusalStorePg refusals = new RefusalStorePg(DATABASE.database());
        assertThat(
                        new RestoredCredentialsPg(DATABASE.database())
                                .requireAdmission(hosts.harness.clock.instant()))
                .isPositive();

        assertThat(refusals.release(tokenId)).isTrue();
        assertThat(renewWithToken(token, own, 1)).isEmpty();

        assertThat(refusals.release(ownId)).isTrue();
        assertThat(renewWithToken(token, own, 1)).isPresent();
    }

    private Optional<Secret> renewWithToken(Secret given, Secret installed, int host) {
        return hosts.credentials.renewWithToken(hosts.as(given), installed, collector(host));
    }

    private void reenroll(AgentId agent) {
        assertThat(hosts.harness.store.releaseCredential(agent, hosts.harness.clock.instant()))
                .isTrue();
    }

    @Test
    void aCopyUnderTheSameNameDoesNotTakeOverOnceBothHaveRunTogether() {
        Secret own = hosts.exchange(token);
        OpampConversation original = hosts.open(own, OpampTransport.WEBSOCKET);
        SessionHarness.answer(original, hosts.hello(collector(1)));
        assertThat(status(own, "EDGE-1")).contains("collector=online").doesNotContain("conflict");
        assertThat(status(own, "edge-2"))
                .contains("conflict=the agent with this instance UID runs on edge-1");
        assertThat(hosts.send(hosts.hello(collector(2), "edge-1"), own)).contains("another agent");
        hosts.harness.clock.advance(Duration.ofSeconds(30));
        SessionHarness.answer(original, AgentMessages.of(collector(1), 1).build());
        original.end(Presence.Ending.of(DisconnectCause.NETWORK));

        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(hosts.send(hosts.hello(collector(2), "edge-1"), own))
                    .contains("another agent");
        }

        assertThat(hosts.connect(collector(1), own)).isEmpty();
        assertThat(status(own, "edge-1")).contains("conflict=two machines");
    }

    private String status(Secret with, String hostName) {
        Map<String, List<String>> query =
                Map.of(
                        "instanceUid",
                        List.of(collector(1).toString()),
                        "hostName",
                        List.of(hostName));
        HostRoute route =
                new HostStatusRoute(hosts.credentials, hosts.harness.store, _ -> Optional.empty())
                        .route();
        return new String(
                route.handler()
                        .apply(new HostRoute.Request(hosts.as(with), "", query, Optional.empty()))
                        .body(),
                StandardCharsets.UTF_8);
    }

    @Test
    void aReinstalledHostTakesOverAfterItsDeadConnectionHasTimedOut() {
        Secret own = hosts.exchange(token);
        OpampConversation dead = hosts.open(own, OpampTransport.WEBSOCKET);
        SessionHarness.answer(dead, hosts.hello(collector(1)));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(hosts.send(hosts.hello(collector(2), "edge-1"), own))
                    .contains("another agent");
        }
        dead.end(Presence.Ending.of(DisconnectCause.NETWORK));

        assertThat(hosts.send(hosts.hello(collector(2), "edge-1"), own)).isEmpty();
    }

    @Test
    void aStolenCredentialCannotClaimAnotherHostsAgents() {
        hosts.install(1, token);
        hosts.install(2, hosts.exchange(token));
        Secret stolen = hosts.exchange(token);
        OpampConversation own = hosts.open(stolen, OpampTransport.WEBSOCKET);
        SessionHarness.answer(own, hosts.hello(collector(3)));
        own.end(Presence.Ending.of(DisconnectCause.NETWORK));
        hosts.harness.forget(collector(3));

        for (AgentId victim : List.of(collector(1), updater(1), collector(2), updater(2))) {
            assertThat(hosts.connect(victim, stolen)).contains(FOREIGN);
            assertThat(hosts.credentials.speaksFor(hosts.as(stolen), victim)).isFalse();
        }
    }

    @Test
    void aCredentialsUpdaterIsNotLinkedToAnotherCollectorOfItsToken() {
        assertThat(hosts.connect(collector(1), token)).isEmpty();
        assertThat(hosts.connect(updater(1), hosts.exchange(token))).isEmpty();
        assertThat(hosts.isLinked(1)).isFalse();
    }

    @Test
    void anInstalledHostMovesToItsCredentialAndTheTokenCannotClaimItBack() {
        hosts.install(1, token);
        Secret own = hosts.exchange(token);

        for (AgentId agent : List.of(updater(1), collector(1))) {
            assertThat(hosts.connect(agent, own)).isEmpty();
            assertThat(hosts.isLinked(1)).isTrue();
            assertThat(hosts.connect(agent, token)).contains(FOREIGN);
            assertThat(hosts.connect(agent, hosts.exchange(token))).contains(FOREIGN);
        }
        assertThat(hosts.harness.eventTypes(updater(1))).doesNotContain("updater_unlinked");
        assertThat(hosts.tokens.list())
                .map(each -> List.of(each.agents(), each.hostCredentials()))
                .containsExactly(List.of(1L, 3L));
    }

    @Test
    void aCredentialOfAnUnrelatedTokenNeedsAReenroll() {
        hosts.install(1, token);
        Secret other = hosts.exchange(hosts.token("other"));
        assertThat(hosts.connect(collector(1), other)).contains(FOREIGN);

        reenroll(collector(1));
        assertThat(hosts.connect(collector(1), other)).isEmpty();
    }

    @Test
    void aSessionEndsWhenAnotherReplicaMovedItsAgent() {
        OpampConversation poll = hosts.open(token, OpampTransport.HTTP);
        SessionHarness.answer(poll, hosts.hello(collector(1)));
        String own = hosts.as(hosts.exchange(token)).credential();
        assertThat(
                        hosts.harness.store.rebind(
                                collector(1),
                                hosts.as(token).credential(),
                                own,
                                Map.of(),
                                hosts.harness.clock.instant()))
                .isTrue();
        hosts.harness.sessions.find(collector(1)).orElseThrow().wantRefresh();

        assertThat(poll.receive(AgentMessages.of(collector(1), 1).build()))
                .isInstanceOf(OpampConversation.Reply.Close.class);
        assertThat(hosts.harness.sessions.find(collector(1))).isEmpty();
        assertThat(hosts.connect(collector(1), token)).contains(FOREIGN);
    }

    @Test
    void shortLivedTokenCausesNoExpiryWarningOnceItIsExchanged() {
        ExpiringTokensPg expiring = new ExpiringTokensPg(DATABASE.database());
        assertThat(hosts.isValid(token)).isTrue();
        hosts.authenticator.flushUsage();
        assertThat(expiring.list(hosts.harness.clock.instant())).hasSize(1);

        hosts.exchange(token);

        assertThat(expiring.list(hosts.harness.clock.instant())).isEmpty();
    }

    @Test
    void expiringATokenEndsItsConnectionsButKeepsItsCredentials() {
        UUID tokenId = hosts.id(token);
        Secret own = hosts.exchange(token);

        Optional<Instant> end = hosts.tokens.expire(tokenId, "user:1").token().expiresAt();

        assertThat(hosts.isValid(token)).isFalse();
        assertThat(hosts.authenticator.ended(Set.of(tokenId, hosts.id(own))))
                .containsExactly(tokenId);
        hosts.harness.clock.advance(Duration.ofHours(1));
        assertThat(hosts.tokens.expire(tokenId, "user:1").token().expiresAt()).isEqualTo(end);
    }

    @Test
    void aCredentialOutlastsItsTokensExpiryButNotItsRevocation() {
        UUID tokenId = hosts.id(token);
        Secret own = hosts.exchange(token);
        UUID ownId = hosts.id(own);
        Secret other = hosts.exchange(hosts.token("other"));

        hosts.harness.clock.advance(Duration.ofDays(2));
        assertThat(hosts.isValid(token)).isFalse();
        assertThat(hosts.isValid(own)).isTrue();

        // The statement of earlier releases, which know no host credentials.
        assertThat(
                        DATABASE.database()
                                .update(
                                        "UPDATE enrollment_tokens SET revoked_at = now() WHERE id = ?",
                                        parameters -> parameters.uuid(tokenId)))
                .isEqualTo(1);
        assertThat(hosts.authenticator.ended(Set.of(ownId, hosts.id(other))))
                .containsExactly(ownId);
        assertThat(hosts.isValid(own)).isFalse();
    }

    @Test
    void credentialsAndMultiplexTokensAreNotExchanged() {
        assertThatThrownBy(() -> hosts.exchange(hosts.exchange(token)))
                .hasMessageContaining("already a host credential");
        assertThatThrownBy(() -> hosts.exchange(hosts.create("gateway", true, Optional.empty())))
                .hasMessageContaining("multiplex");
        assertThatThrownBy(() -> hosts.credentials.exchange(hosts.as(token), "a\nb"))
                .hasMessageContaining("hostName");
    }

    @Test
    void retentionRemovesOnlyCredentialsThatNeverConnected() {
        Secret unused = hosts.exchange(token);
        UUID unusedId = hosts.id(unused);
        Secret used = hosts.exchange(token);
        hosts.install(1, used);
        hosts.harness.forget(updater(1));
        hosts.harness.forget(collector(1));

        hosts.harness.clock.advance(Duration.ofDays(29));
        hosts.credentials.applyRetention();
        assertThat(hosts.isValid(unused)).isTrue();
        hosts.harness.clock.advance(Duration.ofDays(2));
        hosts.credentials.applyRetention();
        assertThat(hosts.isValid(unused)).isFalse();
        hosts.harness.clock.advance(Duration.ofDays(8));
        hosts.credentials.applyRetention();
        assertThat(new HostCredentialStorePg(DATABASE.database()).find(unusedId)).isEmpty();
        assertThat(hosts.isValid(used)).isTrue();
    }

    @Test
    void fiftyThousandCredentialsAreCheckedWithoutAQueryEach() {
        UUID parent = hosts.id(token);
        assertThat(
                        DATABASE.database()
                                .update(
                                        """
                                        INSERT INTO enrollment_tokens (id, token_hash, prefix, name, created_by, created_at, parent_id, host_id)
                                        SELECT gen_random_uuid(), encode(sha256(('myre_' || lpad(n::text, 32, '0'))::bytea), 'hex'),
                                          '', '', '', 'epoch', ?, gen_random_uuid()
                                        FROM generate_series(1, 50000) n
                                        """,
                                        parameters -> parameters.uuid(parent)))
                .isEqualTo(50_000);
        hosts.authenticator.refresh();

        Set<UUID> ids = new HashSet<>();
        var _ = hosts.harness.database.takeStatements();
        for (int n = 1; n <= 50_000; n++) {
            AgentAuthentication result =
                    hosts.authenticator.authenticate(
                            Optional.of("Bearer myre_%032d".formatted(n)), "client");
            ids.add(((AgentAuthentication.Accepted) result).token().orElseThrow());
        }
        assertThat(hosts.authenticator.ended(ids)).isEmpty();
        assertThat(hosts.harness.database.takeStatements()).hasSizeLessThanOrEqualTo(2);
        assertThat(hosts.tokens.list())
                .map(EnrollmentTokenUse::hostCredentials)
                .containsExactly(50_000L);
        assertThatThrownBy(() -> hosts.exchange(token)).hasMessageContaining("never connected");
    }
}
