package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What reaches an agent while an administrator has stopped all changes, and afterwards. */
class ReadOnlyPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();

    private final SessionHarness harness = new SessionHarness(DATABASE);
    private final SessionHarness.Sent sent = new SessionHarness.Sent();

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private AgentId register(OpampConversation conversation) {
        Recording.agent("websocket", "000", "006")
                .forEach(
                        recording -> SessionHarness.answer(conversation, recording.agentMessage()));
        AgentId id = harness.sessions.all().iterator().next().id();
        sent.messages.clear();
        return id;
    }

    @Test
    void offersAndRestartsAreHeldBackAndFollow() {
        OpampConversation conversation =
                harness.conversation(
                        SessionHarness.TOKEN, "192.0.2.1", OpampTransport.WEBSOCKET, sent);
        AgentId id = register(conversation);
        harness.readOnly = true;
        ConfigHash wanted = harness.render("a: 1\n");
        harness.desire(id, wanted);
        assertThat(harness.store.requestRestart(id, harness.clock.instant())).isTrue();
        AgentSession session = harness.sessions.find(id).orElseThrow();
        harness.manager.pushes().push(session);
        assertThat(sent.messages).isEmpty();
        session.wantRefresh();
        long next =
                Recording.agent("websocket", "006", "006")
                                .getFirst()
                                .agentMessage()
                                .getSequenceNum()
                        + 1;
        ServerToAgent answer =
                SessionHarness.answer(
                        conversation,
                        AgentMessages.of(id, next, DecisionFixtures.CAPABILITIES).build());
        assertThat(answer.hasRemoteConfig()).isFalse();
        assertThat(answer.hasCommand()).isFalse();

        harness.readOnly = false;
        harness.manager.pushes().push(session);
        assertThat(sent.messages).hasSize(2);
        assertThat(sent.messages.getFirst().getRemoteConfig().getConfigHash().toByteArray())
                .isEqualTo(wanted.toBytes());
        assertThat(sent.messages.getLast().hasCommand()).isTrue();
    }

    @Test
    void aResyncIsNoChangeAndGoesOn() {
        OpampConversation conversation =
                harness.conversation(
                        SessionHarness.TOKEN, "192.0.2.1", OpampTransport.WEBSOCKET, sent);
        AgentId id = register(conversation);
        harness.readOnly = true;
        assertThat(harness.store.requestResync(id, harness.clock.instant())).isTrue();
        harness.manager.pushes().push(harness.sessions.find(id).orElseThrow());
        assertThat(sent.messages).hasSize(1);
        assertThat(sent.messages.getFirst().getFlags()).isEqualTo(ServerMessages.FULL_STATE);
    }
}
