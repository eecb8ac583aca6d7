package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.cluster.AdmissionDelays;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Overload delays new agents, and never those that are online. All share one address. */
class OverloadServerTest {
    private static final String TOKEN = "myre_" + "a".repeat(32);
    private static final String OTHER_TOKEN = "myre_" + "b".repeat(32);
    private static final AgentId KNOWN = new AgentId(new UUID(8, 1));

    private final TestDatabase test = TestDatabase.create();
    private final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T10:00:00Z"));
    private final AgentStorePg store = new AgentStorePg(test.database());
    private final EnrollmentTokenStorePg tokens = new EnrollmentTokenStorePg(test.database());
    private final CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();
    private final List<TestReplica> replicas = new ArrayList<>();
    private int newAgents;

    private interface Sender {
        void send(AgentToServer message) throws IOException, InterruptedException;
    }

    OverloadServerTest() {
        TokenIssuer issuer = new TokenIssuer(new ApiTokenStorePg(test.database()), tokens, clock);
        assertThat(issuer.ensureEnrollmentToken(TOKEN, "hosts", Map.of())).isTrue();
        assertThat(issuer.ensureEnrollmentToken(OTHER_TOKEN, "other", Map.of())).isTrue();
    }

    @AfterEach
    void stop() {
        mayFinish.complete(true);
        replicas.forEach(TestReplica::close);
        test.close();
    }

    private TestReplica replica(int ratePerAddress) throws IOException {
        replicas.add(
                new TestReplica(
                        test.database(),
                        new EnrollmentAuthenticator(
                                true,
                                tokens,
                                clock,
                                failure -> {
                                    throw new AssertionError(failure);
                                }),
                        new DirectBus(),
                        clock,
                        TestSettings.forCrowd("r" + replicas.size(), ratePerAddress)));
        return replicas.getLast();
    }

    private static Sender sender(TestReplica replica, OpampTransport transport) {
        if (transport == OpampTransport.HTTP) {
            return message -> assertThat(replica.poll(TOKEN, message)).isEqualTo(200);
        }
        TestReplica.Socket socket = replica.connect(TOKEN);
        return message -> assertThat(socket.ask(message).hasErrorResponse()).isFalse();
    }

    private static AgentToServer starting(AgentId id) {
        return AgentMessages.of(id, 0)
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addNonIdentifyingAttributes(
                                        AgentMessages.attribute("host.name", id.toString())))
                .setHealth(ComponentHealth.newBuilder().setHealthy(false))
                .build();
    }

    private static AgentToServer healthy(long sequence) {
        return AgentMessages.of(KNOWN, sequence)
                .setHealth(ComponentHealth.newBuilder().setHealthy(true))
                .build();
    }

    private AgentToServer newAgent() {
        return starting(new AgentId(new UUID(7, newAgents++)));
    }

    private void enrollUntilRefused(TestReplica replica) throws Exception {
        int status = 200;
        for (int attempt = 0; attempt < 1000 && status == 200; attempt++) {
            status = replica.poll(TOKEN, newAgent());
        }
        assertThat(status).isEqualTo(429);
    }

    private Agent known() {
        return store.find(KNOWN).orElseThrow();
    }

    @ParameterizedTest
    @EnumSource
    void aHealthReportIsStoredWhileNewAgentsAreRefused(OpampTransport transport) throws Exception {
        TestReplica replica = replica(5);
        Sender agent = sender(replica, transport);
        agent.send(starting(KNOWN));
        enrollUntilRefused(replica);

        agent.send(healthy(1));

        assertThat(known().reported().healthy()).contains(true);
        assertThat(replica.admits(TOKEN)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void anAgentStaysOnlineWhileAllReportsWait(OpampTransport transport) throws Exception {
        TestReplica replica = replica(100_000);
        Sender agent = sender(replica, transport);
        agent.send(starting(KNOWN));
        agent.send(healthy(1));
        overload(replica);

        for (int sequence = 2; sequence < 8; sequence++) {
            clock.advance(Duration.ofSeconds(30));
            long start = System.nanoTime();
            agent.send(AgentMessages.of(KNOWN, sequence).build());
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("a heartbeat does not wait for a permit, which times out after 30 s")
                    .isLessThan(Duration.ofSeconds(25));
            replica.server.flushLastSeen();
            replica.server.sweep(Instant.EPOCH);
            assertThat(known().connection().online()).isTrue();
            assertThat(known().reported().healthy()).contains(true);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAgentThatCannotGetThroughIsOfflineLater(OpampTransport transport) throws Exception {
        TestReplica replica = replica(5);
        sender(replica, transport).send(starting(KNOWN));
        replica.server.flushLastSeen();

        clock.advance(Duration.ofSeconds(260));
        replica.server.sweep(clock.instant().minusSeconds(80));
        assertThat(known().connection().online()).isTrue();

        clock.advance(Duration.ofSeconds(11));
        replica.server.sweep(clock.instant());
        assertThat(known().connection().online()).isFalse();
    }

    /** New agents take all permits, and keep them until the test ends. */
    private void overload(TestReplica replica) {
        Set<AgentId> held = ConcurrentHashMap.newKeySet();
        replica.assigner =
                id -> {
                    held.add(id);
                    assertThat(mayFinish.join()).isTrue();
                };
        List<TestReplica.Socket> sockets = new ArrayList<>();
        for (int number = 0; number < MessageConcurrencyLimiter.MAX_CONCURRENT; number++) {
            sockets.add(replica.connect(TOKEN));
            sockets.getLast().send(newAgent());
        }
        Await.until(
                "all permits are taken", TestReplica.LIMIT, () -> held.size() == sockets.size());
    }

    @Test
    void anAgentThatIsOnlineOnAnotherReplicaIsNotNew() throws Exception {
        TestReplica first = replica(5);
        TestReplica second = replica(5);
        assertThat(first.poll(TOKEN, starting(KNOWN))).isEqualTo(200);
        enrollUntilRefused(second);

        assertThat(second.poll(OTHER_TOKEN, healthy(1))).isEqualTo(429);
        assertThat(second.poll(TOKEN, healthy(1))).isEqualTo(200);
        assertThat(known().reported().healthy()).contains(true);
    }

    @Test
    void anAgentThatPollsWithoutPauseIsRefusedAndNoOtherOnlineAgentIs() throws Exception {
        TestReplica replica = replica(5);
        AgentId restless = new AgentId(new UUID(8, 2));
        assertThat(replica.poll(TOKEN, starting(KNOWN))).isEqualTo(200);
        assertThat(replica.poll(TOKEN, starting(restless))).isEqualTo(200);
        List<Integer> statuses = new ArrayList<>();
        for (int sequence = 1; sequence <= 70; sequence++) {
            statuses.add(replica.poll(TOKEN, AgentMessages.of(restless, sequence).build()));
        }

        assertThat(statuses.subList(0, 50)).containsOnly(200);
        assertThat(statuses.getLast()).isEqualTo(429);
        assertThat(replica.poll(TOKEN, healthy(1))).isEqualTo(200);
    }

    @Test
    void everyReplicaLearnsThatOneDelaysAgents() throws Exception {
        TestReplica replica = replica(100_000);
        KeyValueStorePg shared = new KeyValueStorePg(test.database(), clock);
        AdmissionDelays own = AdmissionDelays.ofOpamp(shared, clock);
        AdmissionDelays leaders = AdmissionDelays.ofOpamp(shared, clock);
        own.record(replica.server.lastAdmissionDelay());
        assertThat(leaders.last()).isEqualTo(Instant.EPOCH);

        enrollUntilRefused(replica);
        Instant refused = clock.instant();
        own.record(replica.server.lastAdmissionDelay());
        clock.advance(Duration.ofSeconds(5));

        assertThat(leaders.last()).isEqualTo(refused);
    }
}
