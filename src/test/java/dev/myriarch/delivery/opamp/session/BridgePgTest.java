package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.BridgedCollectors;
import dev.myriarch.fleet.agent.Workload;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.BridgeMessages;
import dev.myriarch.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Conversations with the OpenTelemetry Operator's OpAMP Bridge. */
class BridgePgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID = new AgentId(new UUID(1, 1));
    private static final String OURS = "password: ours\n";
    private static final String THEIRS = "password: theirs\n";

    private final SessionHarness harness = new SessionHarness(DATABASE);
    private final ConfigHash desired = harness.render(OURS);

    @BeforeEach
    void manage() {
        harness.bridgeManaged = true;
        harness.desired = Optional.of(desired);
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    /** One process of a standalone Bridge. */
    private final class Pod {
        private OpampConversation conversation = harness.websocket();
        private long sequence;

        ServerToAgent start(String file) {
            return say(BridgeMessages.standalone(ID, "gateway", file));
        }

        ServerToAgent say(AgentToServer.Builder message) {
            return SessionHarness.answer(conversation, message.setSequenceNum(sequence++).build());
        }

        ServerToAgent heartbeat() {
            return say(BridgeMessages.next(ID, 0));
        }

        ServerToAgent reconnect() {
            conversation = harness.websocket();
            return heartbeat();
        }

        void reportStatus(RemoteConfigStatuses status) {
            AgentToServer.Builder message = BridgeMessages.next(ID, 0);
            message.getRemoteConfigStatusBuilder()
                    .setStatus(status)
                    .setLastRemoteConfigHash(ByteString.copyFrom(desired.toBytes()));
            say(message);
        }

        void reportFile(String file) {
            say(
                    BridgeMessages.next(ID, 0)
                            .setEffectiveConfig(BridgeMessages.file(Brand.CONFIG_KEY, file)));
        }

        void stop() {
            conversation.end(Presence.Ending.of(DisconnectCause.NETWORK));
        }
    }

    private Pod configured(RemoteConfigStatuses result) {
        Pod pod = new Pod();
        assertThat(pod.start(THEIRS).hasRemoteConfig()).isTrue();
        pod.reportStatus(result);
        pod.reportFile(OURS);
        return pod;
    }

    private Pod configured() {
        return configured(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
    }

    private String sync() {
        return harness.agent(ID).assignment().sync();
    }

    @Test
    void aRestartedBridgeIsNotOfferedWhatItsConfigMapHas() {
        configured().stop();

        assertThat(new Pod().start(OURS).hasRemoteConfig()).isFalse();
        assertThat(sync()).isEqualTo("in_sync");
        assertThat(harness.eventTypes(ID)).containsOnlyOnce("config_offered", "config_applied");
    }

    @Test
    void aRestartedBridgeIsOfferedTheConfigurationIfItsConfigMapDiffersOrIsUnknown() {
        configured().stop();
        Pod edited = new Pod();
        assertThat(edited.start(THEIRS).hasRemoteConfig()).isTrue();
        edited.reportStatus(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
        edited.stop();

        AgentToServer.Builder silent =
                BridgeMessages.standalone(ID, "gateway", OURS).clearEffectiveConfig();
        assertThat(new Pod().say(silent).hasRemoteConfig()).isTrue();
    }

    @Test
    void aWorkloadIsNotInSyncWhileItsConfigMapIsEdited() {
        Pod pod = configured();

        pod.reportFile(THEIRS);
        assertThat(sync()).isEqualTo("pending");
        assertThat(harness.agent(ID).hasForeignConfigMap()).isTrue();

        pod.reportFile(OURS);
        assertThat(sync()).isEqualTo("in_sync");
        assertThat(harness.agent(ID).hasForeignConfigMap()).isFalse();
    }

    @Test
    void aConfigurationThatWasWrittenAndFailedStaysFailed() {
        configured(RemoteConfigStatuses.RemoteConfigStatuses_FAILED).stop();
        assertThat(sync()).isEqualTo("failed");

        assertThat(new Pod().start(OURS).hasRemoteConfig()).isFalse();
        assertThat(sync()).isEqualTo("failed");
    }

    @Test
    void theNewPodOfABridgeWaitsForTheOldOneAndKeepsTheInstanceUid() {
        Pod old = configured();
        for (int i = 0; i < 10; i++) {
            old.heartbeat();
        }
        Pod next = new Pod();
        ServerToAgent answer = next.start(OURS);
        for (int i = 0; i < 5 && !answer.hasErrorResponse(); i++) {
            assertThat(old.reconnect().hasAgentIdentification()).isFalse();
            answer = next.reconnect();
            assertThat(answer.hasAgentIdentification()).isFalse();
        }
        assertThat(next.heartbeat().hasErrorResponse()).isTrue();
        assertThat(old.heartbeat().hasErrorResponse()).isFalse();

        old.stop();

        assertThat(next.heartbeat().getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        assertThat(harness.agent(ID).connection().online()).isTrue();
        assertThat(harness.agent(ID).upkeep().conflict()).isEmpty();
    }

    @Test
    void twoPollingPodsOfABridgeKeepTheInstanceUid() {
        poll(BridgeMessages.standalone(ID, "gateway", OURS));
        for (int i = 2; i < 10; i++) {
            poll(BridgeMessages.next(ID, 100 + i));
            assertThat(poll(BridgeMessages.next(ID, i)).hasAgentIdentification()).isFalse();
        }
    }

    private ServerToAgent poll(AgentToServer.Builder message) {
        return SessionHarness.answer(
                harness.conversation(
                        SessionHarness.TOKEN,
                        "192.0.2.1",
                        OpampTransport.HTTP,
                        new SessionHarness.Sent()),
                message.build());
    }

    @Test
    void aCollectorWithMorePodsThanAreStoredHidesNoOtherAndIsCountedInFull() {
        AgentToServer.Builder message = BridgeMessages.operator(ID, "prod-eu");
        message.getHealthBuilder()
                .putComponentHealthMap("a/nodes", BridgeMessages.collector("a/nodes", 2499, 2500))
                .putComponentHealthMap("b/traces", BridgeMessages.collector("b/traces", 2, 3));
        SessionHarness.answer(harness.websocket(), message.build());

        assertThat(BridgedCollectors.of(List.of(harness.agent(ID))))
                .extracting(Workload::health)
                .containsExactlyInAnyOrder(
                        Map.of("healthy", 2499L, "unhealthy", 1L),
                        Map.of("healthy", 2L, "unhealthy", 1L));
    }
}
