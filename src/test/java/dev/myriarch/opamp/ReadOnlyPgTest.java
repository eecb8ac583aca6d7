package dev.myriarch.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.domain.AgentId;
import dev.myriarch.domain.ConfigHash;
import dev.myriarch.opamp.proto.ServerToAgent;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What reaches an agent while an administrator has stopped all changes, and afterwards. */
class ReadOnlyPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();

    private final Desk desk = new Desk(DATABASE);
    private final Desk.Sent sent = new Desk.Sent();

    @AfterEach
    void close() {
        desk.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private AgentId register(Conversation conversation) {
        Recording.agent("websocket", "000", "006")
                .forEach(recording -> Desk.answer(conversation, recording.agentMessage()));
        AgentId id = desk.sessions.all().iterator().next().id();
        sent.messages.clear();
        return id;
    }

    @Test
    void offersAndRestartsAreHeldBackAndFollow() {
        Conversation conversation =
                desk.conversation(Desk.TOKEN, "192.0.2.1", Transport.WEBSOCKET, sent);
        AgentId id = register(conversation);
        desk.readOnly = true;
        ConfigHash wanted = desk.render("a: 1\n");
        desk.desire(id, wanted);
        assertThat(desk.store.requestRestart(id, desk.clock.instant())).isTrue();
        AgentSession session = desk.sessions.find(id).orElseThrow();
        desk.manager.pushes().push(session);
        assertThat(sent.messages).isEmpty();
        session.wantRefresh();
        long next =
                Recording.agent("websocket", "006", "006")
                                .getFirst()
                                .agentMessage()
                                .getSequenceNum()
                        + 1;
        ServerToAgent answer =
                Desk.answer(conversation, AgentMessages.of(id, next, Fixture.CAPABILITIES).build());
        assertThat(answer.hasRemoteConfig()).isFalse();
        assertThat(answer.hasCommand()).isFalse();

        desk.readOnly = false;
        desk.manager.pushes().push(session);
        assertThat(sent.messages).hasSize(2);
        assertThat(sent.messages.getFirst().getRemoteConfig().getConfigHash().toByteArray())
                .isEqualTo(wanted.toBytes());
        assertThat(sent.messages.getLast().hasCommand()).isTrue();
    }

    @Test
    void aResyncIsNoChangeAndGoesOn() {
        Conversation conversation =
                desk.conversation(Desk.TOKEN, "192.0.2.1", Transport.WEBSOCKET, sent);
        AgentId id = register(conversation);
        desk.readOnly = true;
        assertThat(desk.store.requestResync(id, desk.clock.instant())).isTrue();
        desk.manager.pushes().push(desk.sessions.find(id).orElseThrow());
        assertThat(sent.messages).hasSize(1);
        assertThat(sent.messages.getFirst().getFlags()).isEqualTo(Answers.FULL_STATE);
    }
}
