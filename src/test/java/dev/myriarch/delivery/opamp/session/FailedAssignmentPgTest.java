package dev.myriarch.delivery.opamp.session;

import static dev.myriarch.delivery.opamp.session.Replay.SUPERVISOR;
import static dev.myriarch.delivery.opamp.session.Replay.offered;
import static dev.myriarch.delivery.opamp.session.Replay.replay;
import static dev.myriarch.delivery.opamp.session.Replay.wants;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A description is news only once, so what could not be done with it is owed. */
class FailedAssignmentPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();

    private final SessionHarness harness = new SessionHarness(DATABASE);

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @Test
    void anAssignmentThatFailedIsMadeWithTheNextMessage() {
        wants(harness, offered("002"));
        harness.assignmentFails = true;
        OpampConversation conversation = harness.websocket();
        assertThat(replay(harness, conversation, "websocket", "000", "000").hasRemoteConfig())
                .isFalse();
        harness.assignmentFails = false;

        ServerToAgent next =
                SessionHarness.answer(
                        conversation,
                        Recording.agent("websocket", "000", "000")
                                .getFirst()
                                .agentMessage()
                                .toBuilder()
                                .setSequenceNum(1)
                                .build());

        assertThat(next.hasRemoteConfig()).isTrue();
        assertThat(harness.assigned).containsExactly(SUPERVISOR);
    }

    @Test
    void anAssignmentThatFailedIsMadeWithoutAnotherMessage() {
        wants(harness, offered("002"));
        harness.assignmentFails = true;
        SessionHarness.Sent sent = new SessionHarness.Sent();
        OpampConversation conversation =
                harness.conversation(
                        SessionHarness.TOKEN, "192.0.2.1", OpampTransport.WEBSOCKET, sent);
        replay(harness, conversation, "websocket", "000", "000");
        harness.assignmentFails = false;

        List<AgentSession> owed = harness.manager.pushes().takeOwed();
        owed.forEach(harness.manager.pushes()::push);

        assertThat(owed).extracting(AgentSession::id).containsExactly(SUPERVISOR);
        assertThat(harness.assigned).containsExactly(SUPERVISOR);
        assertThat(sent.messages)
                .singleElement()
                .satisfies(message -> assertThat(message.hasRemoteConfig()).isTrue());
        assertThat(harness.manager.pushes().takeOwed()).isEmpty();
    }

    @Test
    void anAssignmentThatFailedIsMadeOnTheNextConnection() {
        wants(harness, offered("002"));
        harness.assignmentFails = true;
        replay(harness, harness.websocket(), "websocket", "000", "000");
        harness.assignmentFails = false;

        replay(harness, harness.websocket(), "websocket", "123", "123");

        assertThat(harness.assigned).containsExactly(SUPERVISOR);
        assertThat(harness.agent(SUPERVISOR).assignment().desired()).contains(offered("002"));
    }
}
