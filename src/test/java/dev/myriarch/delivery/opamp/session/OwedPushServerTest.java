package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.TestReplica;
import dev.myriarch.delivery.opamp.TestSettings;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.ServerErrorResponseType;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DirectBus;
import dev.myriarch.testing.FakeAgentAuthenticator;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.WatchedDatabase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Agents that are silent for long get what they are owed all the same. */
class OwedPushServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final byte[] CONFIG = "receivers: {}".getBytes(StandardCharsets.UTF_8);
    private static final ConfigHash HASH = ConfigHash.of(CONFIG);
    private static final int AGENTS = PushSender.AT_ONCE + 16;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T10:00:00Z"));
    private final AgentStorePg store = new AgentStorePg(DATABASE.database());
    private final WatchedDatabase database = new WatchedDatabase(DATABASE.database());
    private final DirectBus bus = new DirectBus();
    private final TestReplica replica;

    OwedPushServerTest() throws IOException {
        DATABASE.clear(List.of("agents"));
        replica =
                new TestReplica(
                        database,
                        FakeAgentAuthenticator.everybody("token:1"),
                        bus,
                        clock,
                        TestSettings.forCrowd("r1", 2 * AGENTS));
        replica.rendered.put(HASH, CONFIG);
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
        return new AgentId(new UUID(11, number));
    }

    private static AgentToServer.Builder message(int number, long sequence) {
        return AgentMessages.of(id(number), sequence);
    }

    private static AgentToServer described(int number) {
        return message(number, 0)
                .setAgentDescription(AgentDescription.getDefaultInstance())
                .build();
    }

    private TestReplica.Socket agent(int number) throws InterruptedException {
        TestReplica.Socket socket = replica.connect("any");
        assertThat(socket.ask(described(number)).hasErrorResponse()).isFalse();
        return socket;
    }

    /** Another replica changes what the server wants of every agent; nobody is told. */
    private static void desireConfig(int agents) {
        assertThat(
                        DATABASE.database()
                                .update(
                                        "UPDATE agents SET desired_config_hash = ?",
                                        parameters -> parameters.text(HASH.hex())))
                .isEqualTo(agents);
    }

    private static void offersConfig(ServerToAgent message) {
        assertThat(message.getRemoteConfig().getConfigHash())
                .isEqualTo(ByteString.copyFrom(HASH.toBytes()));
    }

    @Test
    void aChangeThatTheBusDidNotTellIsPushedWhenItIsBack() throws Exception {
        TestReplica.Socket socket = agent(1);
        assertThat(replica.answer("any", described(2)).hasRemoteConfig()).isFalse();
        desireConfig(2);

        bus.publish(new BusEvent.BusReconnected());

        offersConfig(socket.next());
        // One that polls cannot be pushed to.
        offersConfig(replica.answer("any", message(2, 1).build()));
    }

    @Test
    void anAgentIsReadAgainShortlyBeforeItsHeartbeatWouldHaveTo() throws Exception {
        TestReplica.Socket socket = agent(1);
        desireConfig(1);
        clock.advance(SessionRefresh.EVERY.minusSeconds(5));
        assertThat(socket.ask(message(1, 1).build()).hasRemoteConfig()).isFalse();

        replica.server.retryPushes();

        offersConfig(socket.next());
        clock.advance(Duration.ofSeconds(30));
        database.takeStatements();
        assertThat(socket.ask(message(1, 2).build()).hasErrorResponse()).isFalse();
        assertThat(database.takeStatements()).isEmpty();
    }

    @Test
    void anAgentIsOnlyReadAgainWhenItsRowHasChanged() throws Exception {
        TestReplica.Socket socket = agent(1);
        refreshAfterHeartbeat(socket, 1);
        Await.until(
                "the first round reads the whole agent",
                TestReplica.LIMIT,
                () -> database.takeStatements().stream().anyMatch(sql -> !sql.contains("xmin")));

        refreshAfterHeartbeat(socket, 2);
        clock.advance(Duration.ofSeconds(30));
        assertThat(socket.ask(message(1, 3).build()).hasErrorResponse()).isFalse();
        assertThat(database.takeStatements()).singleElement().asString().contains("xmin");

        desireConfig(1);
        clock.advance(SessionRefresh.EVERY.minusSeconds(35));
        assertThat(socket.ask(message(1, 4).build()).hasRemoteConfig()).isFalse();
        replica.server.retryPushes();
        offersConfig(socket.next());
    }

    private void refreshAfterHeartbeat(TestReplica.Socket socket, int sequence) throws Exception {
        clock.advance(SessionRefresh.EVERY.minusSeconds(5));
        assertThat(socket.ask(message(1, sequence).build()).hasErrorResponse()).isFalse();
        database.takeStatements();
        replica.server.retryPushes();
    }

    @Test
    void anAgentThatWasReadLatelyDoesNotHideThoseWhoCameAfterIt() throws Exception {
        TestReplica.Socket first = agent(1);
        TestReplica.Socket second = agent(2);
        desireConfig(2);
        clock.advance(SessionRefresh.EVERY.minusSeconds(5));
        assertThat(second.ask(message(2, 1).build()).hasRemoteConfig()).isFalse();
        bus.publish(new BusEvent.DesiredStateChanged(List.of(id(1))));
        offersConfig(first.next());

        replica.server.retryPushes();

        offersConfig(second.next());
    }

    @Test
    void aPushBringsNoAgentOnlineOfWhichOnlyTheSocketLives() throws Exception {
        TestReplica.Socket socket = agent(1);
        clock.advance(SessionRefresh.EVERY);
        replica.server.sweep(Instant.EPOCH);
        desireConfig(1);

        replica.server.resume();

        offersConfig(socket.next());
        assertThat(store.find(id(1)).orElseThrow().connection().online()).isFalse();
    }

    @Test
    void afterResumingAHeartbeatThatOvertakesItsPushIsAnsweredFromTheDatabase() throws Exception {
        TestReplica.Socket socket = agent(1);
        replica.stopPushing();
        desireConfig(1);
        assertThat(socket.ask(message(1, 1).build()).hasRemoteConfig()).isFalse();

        replica.server.resume();

        offersConfig(socket.ask(message(1, 2).build()));
    }

    @Test
    void pushesToAllAgentsAskTheDatabaseAFewAtATime() throws Exception {
        List<TestReplica.Socket> sockets = new ArrayList<>();
        for (int number = 1; number <= AGENTS; number++) {
            sockets.add(agent(number));
        }
        desireConfig(AGENTS);
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        CountDownLatch go = new CountDownLatch(1);
        database.setBefore(sql -> {
            if (sql.startsWith("SELECT") && sql.contains("FROM agents")) {
                most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                awaitOpen(go);
                inside.decrementAndGet();
            }
        });

        bus.publish(new BusEvent.BusReconnected());

        int waiting = AGENTS - PushSender.AT_ONCE;
        Await.until(
                "the others wait",
                TestReplica.LIMIT,
                () ->
                        replica.metrics
                                .expose()
                                .contains("myriarch_opamp_pushes_waiting " + waiting));
        go.countDown();
        for (TestReplica.Socket socket : sockets) {
            offersConfig(socket.next());
        }
        // However many of them there are, one statement reads them at a time.
        assertThat(most.get()).isEqualTo(1);
    }

    private static void awaitOpen(CountDownLatch latch) {
        try {
            assertThat(latch.await(TestReplica.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aPushThatFailedIsMadeAgain() throws Exception {
        TestReplica.Socket socket = agent(1);
        desireConfig(1);
        database.setAway(true);
        bus.publish(new BusEvent.DesiredStateChanged(List.of(id(1))));
        Await.until(
                "the push has failed",
                TestReplica.LIMIT,
                () -> Await.attempt(() -> retry()).get().isEmpty());
        database.setAway(false);

        replica.server.retryPushes();

        offersConfig(socket.next());
    }

    private boolean retry() {
        replica.server.retryPushes();
        return true;
    }

    @Test
    void whatFailedMoreThanOnceIsToldOnce() throws Exception {
        TestReplica.Socket socket = agent(1);
        ComponentHealth ill = ComponentHealth.newBuilder().setLastError("broke").build();
        socket.ask(message(1, 1).setHealth(ComponentHealth.newBuilder().setHealthy(true)).build());
        database.setAway(true);
        socket.ask(message(1, 2).setHealth(ill).build());
        assertThat(socket.ask(message(1, 3).build()).getFlags())
                .isEqualTo(ServerMessages.FULL_STATE);
        socket.ask(described(1).toBuilder().setSequenceNum(4).setHealth(ill).build());
        database.setAway(false);

        bus.publish(new BusEvent.BusReconnected());

        assertThat(socket.next().getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        socket.ask(described(1).toBuilder().setSequenceNum(5).setHealth(ill).build());
        assertThat(store.find(id(1)).orElseThrow().reported().healthy()).contains(false);
        assertThat(AgentEvents.latest(store, id(1), 10))
                .extracting(AgentEvent::type)
                .containsExactly("health_changed", "registered");
    }

    @Test
    void anAgentWhoseMessageFailedIsAskedWithoutAnotherOne() throws Exception {
        TestReplica.Socket socket = agent(1);
        agent(2);
        database.setAway(true);
        ServerToAgent answer =
                socket.ask(
                        message(1, 1)
                                .setHealth(ComponentHealth.newBuilder().setLastError("broke"))
                                .build());
        assertThat(answer.getErrorResponse().getType())
                .isEqualTo(ServerErrorResponseType.ServerErrorResponseType_Unavailable);
        database.takeStatements();
        for (int round = 0; round < 3; round++) {
            assertThatThrownBy(replica.server::retryPushes).isInstanceOf(RuntimeException.class);
        }
        assertThat(database.takeStatements()).hasSize(3);
        database.setAway(false);

        replica.server.retryPushes();

        assertThat(socket.next().getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        database.takeStatements();
        replica.server.retryPushes();
        assertThat(database.takeStatements()).isEmpty();
        assertThat(store.find(id(1)).orElseThrow().connection().online()).isTrue();
    }
}
