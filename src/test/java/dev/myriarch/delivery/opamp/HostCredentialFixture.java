package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.auth.token.EnrollmentToken;
import dev.myriarch.platform.auth.token.EnrollmentTokenRequest;
import dev.myriarch.platform.auth.token.EnrollmentTokens;
import dev.myriarch.platform.auth.token.HostCredentials;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.TestDatabase;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Real tokens and host credentials, and agents that connect with them to a session harness. */
final class HostCredentialFixture implements AutoCloseable {
    final SessionHarness harness;
    final EnrollmentTokens tokens;
    final HostCredentials credentials;
    final EnrollmentAuthenticator authenticator;

    HostCredentialFixture(TestDatabase test) {
        harness = new SessionHarness(test, TestSettings.rebinding("r1", true));
        test.deleteRows(List.of("enrollment_tokens", "enrolled_hosts"));
        tokens =
                new EnrollmentTokens(
                        test.database()
                                .transactions(each ->
                                        new EnrollmentTokens.Stores(
                                                new EnrollmentTokenStorePg(each),
                                                new HostCredentialStorePg(each),
                                                new AuditLogPg(each))),
                        _ -> {},
                        harness.clock,
                        new SecureRandom());
        credentials =
                new HostCredentials(
                        test.database()
                                .transactions(each ->
                                        new HostCredentials.Stores(
                                                new HostCredentialStorePg(each),
                                                new AuditLogPg(each))),
                        harness.clock,
                        new SecureRandom());
        authenticator =
                new EnrollmentAuthenticator(
                        true,
                        new EnrollmentTokenStorePg(harness.database),
                        harness.clock,
                        failure -> {
                            throw failure;
                        });
    }

    static AgentId collector(int host) {
        return new AgentId(new UUID(host, 1));
    }

    static AgentId updater(int host) {
        return new AgentId(new UUID(host, 2));
    }

    /** A token that expires in a day. */
    Secret token(String name) {
        return create(name, false, Optional.empty());
    }

    Secret successorOf(Secret old) {
        return create("next", false, Optional.of(id(old)));
    }

    Secret create(String name, boolean multiplex, Optional<UUID> replaces) {
        Instant end = harness.clock.instant().plus(Duration.ofDays(1));
        return tokens.create(
                        new EnrollmentTokenRequest(
                                name, Map.of("token", name), multiplex, Optional.of(end)),
                        Optional.empty(),
                        replaces,
                        "user:1")
                .text();
    }

    void limit(Secret token, String fleet) {
        tokens.update(
                id(token),
                old -> new EnrollmentToken.Settings(Optional.of(fleet), old.successor()),
                "user:1");
    }

    AgentAuthentication authenticate(Secret text) {
        authenticator.refresh();
        return authenticator.authenticate(Optional.of("Bearer " + text.reveal()), "client");
    }

    boolean isValid(Secret text) {
        return authenticate(text) instanceof AgentAuthentication.Accepted;
    }

    AgentAuthentication.Accepted as(Secret text) {
        return (AgentAuthentication.Accepted) authenticate(text);
    }

    UUID id(Secret text) {
        return as(text).token().orElseThrow();
    }

    Secret exchange(Secret token) {
        return credentials.exchange(as(token), "edge");
    }

    /** Connects the collector and the updater of a host. */
    void install(int host, Secret with) {
        assertThat(connect(collector(host), with)).isEmpty();
        assertThat(connect(updater(host), with)).isEmpty();
    }

    /** Returns the error that the agent gets; empty when it is admitted. */
    String connect(AgentId agent, Secret with) {
        return send(hello(agent), with);
    }

    /** Returns the error that a new connection gets for the message; empty when there is none. */
    String send(AgentToServer message, Secret with) {
        return SessionHarness.answer(open(with, OpampTransport.WEBSOCKET), message)
                .getErrorResponse()
                .getErrorMessage();
    }

    OpampConversation open(Secret with, OpampTransport transport) {
        return harness.conversation(as(with), "192.0.2.1", transport, new SessionHarness.Sent());
    }

    AgentToServer hello(AgentId agent) {
        return hello(agent, "edge-" + agent.uuid().getMostSignificantBits());
    }

    AgentToServer hello(AgentId agent, String hostName) {
        // Far enough apart that reconnects are not taken for two machines.
        harness.clock.advance(Duration.ofMinutes(2));
        int host = (int) agent.uuid().getMostSignificantBits();
        boolean isUpdater = agent.equals(updater(host));
        AgentDescription.Builder description =
                AgentDescription.newBuilder()
                        .addIdentifyingAttributes(
                                AgentMessages.attribute(
                                        "service.name",
                                        isUpdater ? Brand.UPDATER_SERVICE_NAME : "otelcol"))
                        .addNonIdentifyingAttributes(
                                AgentMessages.attribute("host.name", hostName));
        if (isUpdater) {
            description.addNonIdentifyingAttributes(
                    AgentMessages.attribute(
                            Brand.COLLECTOR_UID_ATTRIBUTE, collector(host).toString()));
        }
        return AgentMessages.of(agent, 0, isUpdater ? 0x2819 : 0x3)
                .setAgentDescription(description)
                .build();
    }

    boolean isLinked(int host) {
        return harness.agent(updater(host))
                .links()
                .collector()
                .equals(Optional.of(collector(host)));
    }

    @Override
    public void close() {
        harness.close();
    }
}
