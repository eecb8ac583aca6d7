package dev.myriarch.delivery.opamp.decision;

import static dev.myriarch.delivery.opamp.session.Replay.SUPERVISOR;
import static dev.myriarch.delivery.opamp.session.Replay.offered;
import static dev.myriarch.delivery.opamp.session.Replay.replay;
import static dev.myriarch.delivery.opamp.session.Replay.status;
import static dev.myriarch.delivery.opamp.session.Replay.wants;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Habits of real agents that a server has to live with, each as recorded from opampsupervisor
 * 0.149.0.
 */
class RealAgentsPgTest {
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

    private static AgentToServer only(String folder, String name) {
        return Recording.agent(folder, name, name).getFirst().agentMessage();
    }

    @Test
    void aKnownAgentStartsANewConnectionWithNothingButASequenceNumber() {
        replay(harness, harness.websocket(), "restart", "a-000", "a-014");
        AgentToServer first = only("restart", "b-000");
        assertThat(
                        first.toBuilder()
                                .clearInstanceUid()
                                .clearSequenceNum()
                                .clearCapabilities()
                                .build())
                .isEqualTo(AgentToServer.getDefaultInstance());
        AgentId id = AgentId.ofBytes(first.getInstanceUid().toByteArray()).orElseThrow();
        Agent before = harness.agent(id);
        ConfigHash changed = harness.render("changed: meanwhile");
        harness.desire(id, changed);

        ServerToAgent answer = replay(harness, harness.websocket(), "restart", "b-000", "b-000");

        // What changed meanwhile does not wait for the full state that is asked for as well.
        assertThat(answer.getFlags() & ServerMessages.FULL_STATE)
                .isEqualTo(ServerMessages.FULL_STATE);
        assertThat(answer.getRemoteConfig().getConfigHash().toByteArray())
                .isEqualTo(changed.toBytes());
        Agent after = harness.agent(id);
        assertThat(after.connection().online()).isTrue();
        assertThat(after.description()).isEqualTo(before.description());
        assertThat(after.kind()).isEqualTo(before.kind());
        assertThat(after.reported()).isEqualTo(before.reported());
    }

    @Test
    void anAgentThatTookConnectionSettingsIsNotHealthyUntilItSaysSo() {
        replay(harness, harness.websocket(), "websocket", "000", "121");
        int before = healthEvents(harness, SUPERVISOR);
        Recording.agent("websocket", "123", "131").stream()
                .map(Recording::agentMessage)
                // It has no word for why, and did not stop either.
                .forEach(message ->
                        assertThat(message.getHealth())
                                .isEqualTo(ComponentHealth.getDefaultInstance()));
        assertThat(only("websocket", "123").getSequenceNum()).isZero();

        replay(harness, harness.websocket(), "websocket", "123", "131");

        Agent agent = harness.agent(SUPERVISOR);
        assertThat(agent.reported().healthy()).contains(false);
        assertThat(healthEvents(harness, SUPERVISOR)).as("nobody is alarmed").isEqualTo(before);
    }

    @Test
    void aBrokenConfigurationCrashLoopsUntilSomethingElseIsOffered() {
        OpampConversation conversation = harness.websocket();
        wants(harness, offered("002"));
        replay(harness, conversation, "websocket", "000", "023");
        ConfigHash broken = offered("026");
        harness.rendered.put(broken, new byte[] {'b'});
        harness.desire(SUPERVISOR, broken);
        harness.sessions.find(SUPERVISOR).orElseThrow().wantRefresh();
        List<Recording> crashes = Recording.agent("websocket", "026", "040");
        for (Recording crash : crashes) {
            harness.clock.set(DecisionFixtures.NOW.plusMillis(crash.millis()));
            ServerToAgent answer = SessionHarness.answer(conversation, crash.agentMessage());
            assertThat(answer.hasRemoteConfig()).as(crash.name()).isFalse();
        }
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(false);

        ConfigHash good = offered("043");
        harness.rendered.put(good, new byte[] {'c'});
        harness.desire(SUPERVISOR, good);
        harness.sessions.find(SUPERVISOR).orElseThrow().wantRefresh();
        ServerToAgent next =
                SessionHarness.answer(
                        conversation,
                        crashes.getLast().agentMessage().toBuilder()
                                .setSequenceNum(
                                        crashes.getLast().agentMessage().getSequenceNum() + 1)
                                .build());

        assertThat(next.getRemoteConfig().getConfigHash().toByteArray()).isEqualTo(good.toBytes());
        replay(harness, conversation, "websocket", "043", "051");
        assertThat(status(harness.agent(SUPERVISOR))).isEqualTo(RemoteConfigStatus.APPLIED);
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(true);
    }

    /** Newer supervisors do: APPLYING B, FAILED B, APPLIED A. */
    @Test
    void aSupervisorThatRollsBackByItselfIsNotOfferedTheFailedConfigurationAgain() {
        OpampConversation conversation = harness.websocket();
        ConfigHash good = offered("002");
        wants(harness, good);
        replay(harness, conversation, "websocket", "000", "023");
        ConfigHash broken = offered("026");
        harness.rendered.put(broken, new byte[] {'b'});
        harness.desire(SUPERVISOR, broken);
        harness.sessions.find(SUPERVISOR).orElseThrow().wantRefresh();
        replay(harness, conversation, "websocket", "026", "034");
        AgentToServer applied = only("websocket", "051");
        AgentToServer.Builder rolledBack = applied.toBuilder();
        rolledBack
                .getRemoteConfigStatusBuilder()
                .setStatus(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED)
                .setLastRemoteConfigHash(ByteString.copyFrom(good.toBytes()));

        harness.clock.advance(OfferHistory.PAUSE);
        ServerToAgent answer = SessionHarness.answer(conversation, rolledBack.build());

        assertThat(answer.hasRemoteConfig()).isFalse();
        Agent agent = harness.agent(SUPERVISOR);
        assertThat(agent.reported().remoteConfig().orElseThrow().hash()).contains(good);
        assertThat(agent.assignment().failed()).contains(broken);
        // Nor on the next connection, whatever the agent says or leaves out there.
        assertThat(
                        replay(harness, harness.websocket(), "websocket", "123", "131")
                                .hasRemoteConfig())
                .isFalse();
    }

    @Test
    void theGoodByeOfASupervisorIsAPlannedStopAndNoFailure() {
        replay(harness, harness.websocket(), "restart", "a-000", "a-014");
        OpampConversation conversation = harness.websocket();
        replay(harness, conversation, "restart", "b-000", "b-004");
        AgentToServer goodBye = only("restart", "b-006");
        assertThat(goodBye.hasAgentDisconnect()).isTrue();
        assertThat(goodBye.getHealth().getLastError()).isEqualTo("Supervisor is shutdown");
        AgentId id = AgentId.ofBytes(goodBye.getInstanceUid().toByteArray()).orElseThrow();
        int healthEvents = healthEvents(harness, id);

        SessionHarness.answer(conversation, goodBye);

        Agent agent = harness.agent(id);
        assertThat(agent.connection().cause()).contains(DisconnectCause.AGENT);
        assertThat(agent.reported().healthy()).contains(false);
        assertThat(healthEvents(harness, id)).isEqualTo(healthEvents);
        assertThat(AgentEvents.latest(harness.store, id, 1).getFirst().text())
                .isEqualTo("planned stop of the agent");
    }

    private static int healthEvents(SessionHarness harness, AgentId id) {
        return (int) harness.eventTypes(id).stream().filter("health_changed"::equals).count();
    }
}
