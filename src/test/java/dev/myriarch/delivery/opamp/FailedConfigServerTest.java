package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.AssignmentChange;
import dev.myriarch.fleet.assignment.AssignmentStore;
import dev.myriarch.fleet.assignment.pg.AssignmentStorePg;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.RemoteConfigStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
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
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An agent that cannot run its configuration, on two replicas with one database. */
class FailedConfigServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID = new AgentId(new UUID(13, 1));
    private static final byte[] BODY = "a: 1\n".getBytes(StandardCharsets.UTF_8);
    private static final ConfigHash WANTED = ConfigHash.of(BODY);
    private static final Duration HEARTBEAT = Duration.ofSeconds(30);

    private final SettableClock clock = new SettableClock(Instant.parse("2026-03-01T10:00:00Z"));
    private final AgentStorePg store = new AgentStorePg(DATABASE.database());
    private final AssignmentStorePg assignments = new AssignmentStorePg(DATABASE.database());
    private final DirectBus bus = new DirectBus();
    private final TestReplica first;
    private final TestReplica second;
    private long sequence;

    FailedConfigServerTest() throws IOException {
        DATABASE.clear(List.of("agents", "audit_events"));
        first = replica("r1");
        second = replica("r2");
    }

    private TestReplica replica(String name) throws IOException {
        AgentAuthenticator authenticator = FakeAgentAuthenticator.everybody("token:1");
        TestReplica replica =
                new TestReplica(
                        DATABASE.database(), authenticator, bus, clock, TestSettings.of(name));
        replica.rendered.put(WANTED, BODY);
        replica.assigner = this::assign;
        return replica;
    }

    private void assign(AgentId id) {
        Assignment before = store.find(id).orElseThrow().assignment();
        if (before.desired().isEmpty()) {
            AssignmentChange change =
                    new AssignmentChange(
                            Map.of(),
                            Optional.of("edge"),
                            Optional.of(WANTED),
                            Optional.of(WANTED),
                            Optional.empty(),
                            "");
            assertThat(
                            assignments.compareAndSet(
                                    new AssignmentStore.Swap(id, before, change, List.of()),
                                    clock.instant()))
                    .isTrue();
        }
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private AgentToServer heartbeat() {
        return message().build();
    }

    private AgentToServer.Builder message() {
        clock.advance(Duration.ofSeconds(1));
        return AgentMessages.of(ID, sequence++);
    }

    private AgentToServer says(RemoteConfigStatuses status) {
        return message().setRemoteConfigStatus(status(status)).build();
    }

    private static RemoteConfigStatus status(RemoteConfigStatuses status) {
        boolean failed = status == RemoteConfigStatuses.RemoteConfigStatuses_FAILED;
        return RemoteConfigStatus.newBuilder()
                .setLastRemoteConfigHash(ByteString.copyFrom(WANTED.toBytes()))
                .setStatus(status)
                .setErrorMessage(failed ? "boom" : "")
                .build();
    }

    /** Everything that the agent knows of itself, as after a start. */
    private AgentToServer everything(Optional<RemoteConfigStatuses> status) {
        AgentToServer.Builder message =
                message()
                        .setAgentDescription(
                                AgentDescription.newBuilder()
                                        .addNonIdentifyingAttributes(
                                                AgentMessages.attribute("host.name", "edge")));
        status.ifPresent(last -> message.setRemoteConfigStatus(status(last)));
        return message.build();
    }

    private String sync() {
        return store.find(ID).orElseThrow().assignment().sync();
    }

    private List<String> events() {
        return AgentEvents.latest(store, ID, 100).reversed().stream()
                .map(AgentEvent::type)
                .toList();
    }

    private void resync() {
        assertThat(store.requestResync(ID, clock.instant())).isTrue();
        bus.publish(new BusEvent.AgentCommanded(List.of(ID)));
    }

    @Test
    void whatFailedThroughOneReplicaIsNotOfferedThroughTheOther() throws Exception {
        ServerToAgent offer = first.answer("any", everything(Optional.empty()));
        assertThat(offer.hasRemoteConfig()).isTrue();
        second.answer("any", everything(Optional.empty()));
        second.answer("any", heartbeat());
        first.answer("any", says(RemoteConfigStatuses.RemoteConfigStatuses_APPLYING));
        first.answer("any", says(RemoteConfigStatuses.RemoteConfigStatuses_FAILED));
        assertThat(sync()).isEqualTo("failed");
        assertThat(bus.published()).contains(new BusEvent.DesiredStateChanged(List.of(ID)));
        for (int i = 0; i < 6; i++) {
            clock.advance(HEARTBEAT);
            TestReplica next = i % 2 == 0 ? second : first;
            assertThat(next.answer("any", heartbeat()).hasRemoteConfig()).isFalse();
        }

        // It runs after all, as the other replica hears.
        second.answer("any", says(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED));
        assertThat(sync()).isEqualTo("in_sync");
        assertThat(events()).endsWith("config_applied", "config_recovered");
    }

    /** The agent answers the question for its full state with the old failure. */
    @Test
    void aResyncWithinAMinuteOfTheOfferLeadsToAnother() throws Exception {
        TestReplica.Socket agent = first.connect("any");
        assertThat(agent.ask(everything(Optional.empty())).hasRemoteConfig()).isTrue();
        agent.ask(says(RemoteConfigStatuses.RemoteConfigStatuses_FAILED));
        assertThat(sync()).isEqualTo("failed");
        resync();
        ServerToAgent asked = agent.next();
        assertThat(asked.getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        assertThat(asked.hasRemoteConfig()).isFalse();
        agent.ask(everything(Optional.of(RemoteConfigStatuses.RemoteConfigStatuses_FAILED)));
        assertThat(sync()).isEqualTo("pending");
        clock.advance(HEARTBEAT.multipliedBy(2));
        assertThat(agent.ask(heartbeat()).hasRemoteConfig()).isTrue();

        // Without another word it failed again.
        clock.advance(HEARTBEAT);
        agent.ask(heartbeat());
        assertThat(sync()).isEqualTo("pending");
        clock.advance(HEARTBEAT);
        assertThat(agent.ask(heartbeat()).hasRemoteConfig()).isFalse();
        assertThat(sync()).isEqualTo("failed");
        clock.advance(HEARTBEAT.multipliedBy(2));
        assertThat(agent.ask(heartbeat()).hasRemoteConfig()).isFalse();
    }

    @Test
    void aResyncOfAnAgentThatIsAwayLeadsToAnOfferWhereverItComesBack() throws Exception {
        TestReplica.Socket before = first.connect("any");
        before.ask(everything(Optional.empty()));
        before.ask(says(RemoteConfigStatuses.RemoteConfigStatuses_APPLYING));
        before.close();
        Await.until("it is gone", TestReplica.LIMIT, () -> first.server.connections() == 0);
        resync();

        // It failed meanwhile, which is news, but not of this try.
        TestReplica.Socket after = second.connect("any");
        ServerToAgent offer =
                after.ask(
                        everything(Optional.of(RemoteConfigStatuses.RemoteConfigStatuses_FAILED)));
        assertThat(offer.hasRemoteConfig()).isTrue();
        after.ask(everything(Optional.of(RemoteConfigStatuses.RemoteConfigStatuses_FAILED)));
        assertThat(sync()).isEqualTo("pending");
        after.ask(says(RemoteConfigStatuses.RemoteConfigStatuses_APPLYING));
        after.ask(says(RemoteConfigStatuses.RemoteConfigStatuses_FAILED));
        assertThat(sync()).isEqualTo("failed");
    }
}
