package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.session.SessionManager;
import dev.myriarch.delivery.opamp.throttle.MessageConcurrencyLimiter;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.auth.pg.ApiTokenStorePg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.token.EnrollmentAuthenticator;
import dev.myriarch.platform.auth.token.TokenIssuer;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Messages that come while a replica works on as many as it can. */
class WaitingLineServerTest {
    private static final String CROWD = "myre_" + "a".repeat(32);
    private static final String LATE = "myre_" + "b".repeat(32);
    private static final AgentId LATECOMER = new AgentId(new UUID(8, 1));

    private final TestDatabase test = TestDatabase.create();
    private final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T10:00:00Z"));
    private final AgentStorePg store = new AgentStorePg(test.database());
    private final Set<AgentId> atWork = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Boolean> mayFinish = new CompletableFuture<>();
    private final List<TestReplica.Socket> crowd = new ArrayList<>();
    private final TestReplica replica;

    WaitingLineServerTest() throws IOException {
        EnrollmentTokenStorePg tokens = new EnrollmentTokenStorePg(test.database());
        TokenIssuer issuer = new TokenIssuer(new ApiTokenStorePg(test.database()), tokens, clock);
        assertThat(issuer.ensureEnrollmentToken(CROWD, "crowd", Map.of())).isTrue();
        assertThat(issuer.ensureEnrollmentToken(LATE, "late", Map.of())).isTrue();
        replica =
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
                        TestSettings.forCrowd("r1", 100_000));
        replica.assigner =
                id -> {
                    atWork.add(id);
                    assertThat(mayFinish.join()).isTrue();
                };
    }

    @AfterEach
    void stop() {
        mayFinish.complete(true);
        replica.close();
        test.close();
    }

    @Test
    void aMessageDoesNotCountWhenItsTokenIsRevokedWhileItWaits() throws Exception {
        takeAllPlaces();
        TestReplica.Socket late = replica.connect(LATE);
        late.send(described(LATECOMER));
        awaitLine();

        revokeLateToken();
        assertThat(late.closeCode()).isEqualTo(SessionManager.CLOSE_POLICY);
        letTheCrowdFinish();

        // A connection is over only after its last message was dealt with.
        Await.until("no connection", TestReplica.LIMIT, () -> replica.server.connections() == 0);
        assertThat(store.find(LATECOMER)).isEmpty();
    }

    @Test
    void aPollWaitsInTheSameLine() throws Exception {
        takeAllPlaces();
        FutureTask<Integer> poll = new FutureTask<>(() -> replica.poll(LATE, described(LATECOMER)));
        Thread.startVirtualThread(poll);
        awaitLine();
        assertThat(store.find(LATECOMER)).isEmpty();

        letTheCrowdFinish();

        assertThat(poll.get(TestReplica.LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(200);
        assertThat(store.find(LATECOMER)).isPresent();
    }

    @Test
    void aPollDoesNotCountWhenItsTokenIsRevokedWhileItWaits() throws Exception {
        takeAllPlaces();
        FutureTask<ServerToAgent> poll =
                new FutureTask<>(() -> replica.answer(LATE, described(LATECOMER)));
        Thread.startVirtualThread(poll);
        awaitLine();

        revokeLateToken();
        letTheCrowdFinish();

        assertThat(poll.get(TestReplica.LIMIT.toSeconds(), TimeUnit.SECONDS).hasErrorResponse())
                .isTrue();
        assertThat(store.find(LATECOMER)).isEmpty();
    }

    /** The first message of each agent keeps its place while its fleet is evaluated. */
    private void takeAllPlaces() {
        for (int number = 0; number < MessageConcurrencyLimiter.MAX_CONCURRENT; number++) {
            TestReplica.Socket socket = replica.connect(CROWD);
            socket.send(described(new AgentId(new UUID(7, number))));
            crowd.add(socket);
        }
        Await.until(
                "all are at work",
                TestReplica.LIMIT,
                () -> atWork.size() == MessageConcurrencyLimiter.MAX_CONCURRENT);
    }

    private void awaitLine() {
        Await.until(
                "a message waits",
                TestReplica.LIMIT,
                () -> replica.metrics.expose().contains("myriarch_opamp_messages_waiting 1"));
    }

    private void revokeLateToken() {
        test.database()
                .update(
                        "UPDATE enrollment_tokens SET revoked_at = ? WHERE name = 'late'",
                        parameters -> parameters.instant(clock.instant()));
        replica.server.checkCredentials();
    }

    private void letTheCrowdFinish() throws InterruptedException {
        mayFinish.complete(true);
        for (TestReplica.Socket socket : crowd) {
            assertThat(socket.next().hasErrorResponse()).isFalse();
            socket.close();
        }
    }

    private static AgentToServer described(AgentId id) {
        return AgentMessages.of(id, 0)
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addNonIdentifyingAttributes(
                                        AgentMessages.attribute("host.name", id.toString())))
                .build();
    }
}
