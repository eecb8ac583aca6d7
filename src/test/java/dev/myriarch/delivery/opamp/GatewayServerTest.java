package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.session.SessionManager;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentDisconnect;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections that speak for many agents, and those that may not. */
class GatewayServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final String GATEWAY = "myre_" + "g".repeat(32);
    private static final String PLAIN = "myre_" + "p".repeat(32);

    private final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T10:00:00Z"));
    private final AgentStorePg store = new AgentStorePg(DATABASE.database());
    private final DirectBus bus = new DirectBus();
    private final TestReplica replica;

    GatewayServerTest() throws IOException {
        DATABASE.clear(List.of("agents", "enrollment_tokens"));
        EnrollmentTokenStorePg tokens = new EnrollmentTokenStorePg(DATABASE.database());
        TokenIssuer issuer =
                new TokenIssuer(new ApiTokenStorePg(DATABASE.database()), tokens, clock);
        Map<String, String> labels = Map.of("via", "gateway");
        assertThat(issuer.ensureEnrollmentToken(GATEWAY, "gateway", labels, true)).isTrue();
        assertThat(issuer.ensureEnrollmentToken(PLAIN, "plain", Map.of())).isTrue();
        replica =
                new TestReplica(
                        DATABASE.database(),
                        new EnrollmentAuthenticator(
                                true,
                                tokens,
                                clock,
                                failure -> {
                                    throw new AssertionError(failure);
                                }),
                        bus,
                        clock,
                        TestSettings.of("r1"));
    }

    @AfterEach
    void stop() {
        replica.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private static AgentId id(int number) {
        return new AgentId(new UUID(8, number));
    }

    private static AgentToServer.Builder message(int number, long sequence) {
        return AgentMessages.of(id(number), sequence);
    }

    private static AgentToServer described(int number) {
        return message(number, 0)
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addNonIdentifyingAttributes(
                                        AgentMessages.attribute("host.name", "h" + number)))
                .build();
    }

    private boolean online(int number) {
        return store.find(id(number)).orElseThrow().connection().online();
    }

    @Test
    void aGatewaySpeaksForManyAgentsAndEachHasItsOwnState() throws Exception {
        TestReplica.Socket gateway = replica.connect(GATEWAY);
        for (int number = 0; number < 50; number++) {
            assertThat(gateway.ask(described(number)).getInstanceUid())
                    .isEqualTo(ByteString.copyFrom(id(number).toBytes()));
        }
        assertThat(store.find(id(7)).orElseThrow().description().labels())
                .containsEntry("via", "gateway");
        // Their numbers have nothing to do with each other.
        assertThat(gateway.ask(message(3, 1).build()).getFlags()).isZero();
        assertThat(gateway.ask(message(4, 1).build()).getFlags()).isZero();
        assertThat(gateway.ask(message(3, 5).build()).getFlags())
                .isEqualTo(ServerMessages.FULL_STATE);

        assertThat(store.requestRestart(id(5), clock.instant())).isTrue();
        bus.publish(new BusEvent.AgentCommanded(List.of(id(5))));
        ServerToAgent pushed = gateway.next();
        assertThat(pushed.hasCommand()).isTrue();
        assertThat(pushed.getInstanceUid()).isEqualTo(ByteString.copyFrom(id(5).toBytes()));

        // One of them goes, and the others stay.
        gateway.ask(message(9, 1).setAgentDisconnect(AgentDisconnect.getDefaultInstance()).build());
        Await.until("one is offline", TestReplica.LIMIT, () -> !online(9));
        assertThat(gateway.ask(message(8, 1).build()).hasErrorResponse()).isFalse();
        assertThat(online(8)).isTrue();

        gateway.abort();
        Await.until("all are offline", TestReplica.LIMIT, () -> !online(8) && !online(0));
    }

    @Test
    void withoutSuchATokenAConnectionSpeaksForOneAgent() throws Exception {
        TestReplica.Socket agent = replica.connect(PLAIN);
        assertThat(agent.ask(described(1)).hasErrorResponse()).isFalse();
        assertThat(agent.ask(described(2)).getErrorResponse().getErrorMessage())
                .isEqualTo("a connection speaks for one instance UID");
        assertThat(agent.closeCode()).isEqualTo(SessionManager.CLOSE_POLICY);
        assertThat(store.find(id(2))).isEmpty();
    }

    @Test
    void aGatewayIsBounded() throws Exception {
        TestReplica.Socket gateway = replica.connect(GATEWAY);
        for (int number = 0; number < 1000; number++) {
            gateway.send(described(number));
        }
        for (int number = 0; number < 1000; number++) {
            assertThat(gateway.next().hasErrorResponse()).isFalse();
        }
        assertThat(gateway.ask(described(1000)).getErrorResponse().hasRetryInfo()).isTrue();
        assertThat(gateway.ask(message(1, 1).build()).hasErrorResponse()).isFalse();
    }
}
