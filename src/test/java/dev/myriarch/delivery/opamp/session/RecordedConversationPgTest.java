package dev.myriarch.delivery.opamp.session;

import static dev.myriarch.delivery.opamp.session.Replay.SUPERVISOR;
import static dev.myriarch.delivery.opamp.session.Replay.id;
import static dev.myriarch.delivery.opamp.session.Replay.offered;
import static dev.myriarch.delivery.opamp.session.Replay.replay;
import static dev.myriarch.delivery.opamp.session.Replay.status;
import static dev.myriarch.delivery.opamp.session.Replay.wants;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A real supervisor talks, and we listen (see the README of the recordings). */
class RecordedConversationPgTest {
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
    void aFirstContactRegistersIsAssignedAndOffered() {
        ConfigHash one = offered("002");
        wants(harness, one);
        ServerToAgent answer = replay(harness, harness.websocket(), "websocket", "000", "000");

        Agent agent = harness.agent(SUPERVISOR);
        assertThat(agent.kind()).isEqualTo(AgentKind.COLLECTOR);
        assertThat(agent.connection().online()).isTrue();
        assertThat(agent.description().version()).isEqualTo("0.149.0");
        assertThat(agent.description().labels()).containsEntry("site", "lab");
        assertThat(agent.credential()).isEqualTo("token:1");
        assertThat(agent.reported().healthy()).contains(false);
        assertThat(agent.reported().effectiveConfig()).isPresent();
        assertThat(harness.assigned).containsOnly(SUPERVISOR);
        // The component set is not known yet; the description was there.
        assertThat(answer.getFlags()).isEqualTo(ServerMessages.COMPONENTS);
        assertThat(answer.getRemoteConfig().getConfigHash().toByteArray()).isEqualTo(one.toBytes());
        assertThat(answer.getRemoteConfig().getConfig().getConfigMapMap())
                .containsOnlyKeys("myriarch.yaml");
        assertThat(
                        answer.getRemoteConfig()
                                .getConfig()
                                .getConfigMapOrThrow("myriarch.yaml")
                                .getContentType())
                .isEqualTo("text/yaml");
        assertThat(harness.eventTypes(SUPERVISOR)).containsExactly("registered", "config_offered");
    }

    @Test
    void applyingThenAppliedAreStoredAndNothingIsOfferedAgain() {
        ConfigHash one = offered("002");
        wants(harness, one);
        OpampConversation conversation = harness.websocket();
        replay(harness, conversation, "websocket", "000", "002");
        assertThat(status(harness.agent(SUPERVISOR))).isEqualTo(RemoteConfigStatus.APPLYING);
        assertThat(replay(harness, conversation, "websocket", "004", "004").hasRemoteConfig())
                .isFalse();
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(true);
        ServerToAgent answer = replay(harness, conversation, "websocket", "006", "006");
        assertThat(answer.hasRemoteConfig()).isFalse();
        assertThat(status(harness.agent(SUPERVISOR))).isEqualTo(RemoteConfigStatus.APPLIED);
        assertThat(harness.eventTypes(SUPERVISOR)).endsWith("config_applied");

        int assignments = harness.assigned.size();
        replay(harness, conversation, "websocket", "009", "009");
        ConfigHash set = harness.agent(SUPERVISOR).reported().components().orElseThrow().set();
        assertThat(harness.store.components(set).orElseThrow()).containsKey("receivers");
        assertThat(harness.assigned).hasSize(assignments + 1);
        // The full state repeats everything, and nothing of it is news.
        harness.database.takeStatements();
        replay(harness, conversation, "websocket", "012", "012");
        assertThat(harness.database.takeStatements()).isEmpty();
    }

    @Test
    void aFailedConfigurationIsMarkedAndNotOfferedAgainWhileTheCollectorCrashes() {
        ConfigHash broken = offered("026");
        OpampConversation conversation = harness.websocket();
        wants(harness, offered("002"));
        replay(harness, conversation, "websocket", "000", "023");
        harness.desire(SUPERVISOR, broken);
        harness.rendered.put(broken, new byte[] {'b'});
        harness.sessions.find(SUPERVISOR).orElseThrow().wantRefresh();

        replay(harness, conversation, "websocket", "026", "034");
        Agent agent = harness.agent(SUPERVISOR);
        assertThat(status(agent)).isEqualTo(RemoteConfigStatus.FAILED);
        assertThat(agent.assignment().failed()).contains(broken);
        assertThat(agent.reported().healthy()).contains(false);
        assertThat(harness.eventTypes(SUPERVISOR)).contains("config_failed", "health_changed");

        for (Recording crash : Recording.agent("websocket", "036", "040")) {
            harness.clock.advance(Duration.ofMinutes(2));
            assertThat(SessionHarness.answer(conversation, crash.agentMessage()).hasRemoteConfig())
                    .isFalse();
        }
    }

    @Test
    void aGoodConfigurationAfterABrokenOneIsOfferedAndApplied() {
        OpampConversation conversation = harness.websocket();
        replay(harness, conversation, "websocket", "000", "040");
        ConfigHash two = offered("043");
        harness.rendered.put(two, new byte[] {'c'});
        harness.desire(SUPERVISOR, two);
        AgentSession session = harness.sessions.find(SUPERVISOR).orElseThrow();
        harness.manager.pushes().push(session);
        SessionHarness.Sent sent = (SessionHarness.Sent) session.channel().orElseThrow();
        assertThat(sent.messages).hasSize(1);
        assertThat(sent.messages.getFirst().hasRemoteConfig()).isTrue();
        replay(harness, conversation, "websocket", "043", "051");
        assertThat(status(harness.agent(SUPERVISOR))).isEqualTo(RemoteConfigStatus.APPLIED);
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(true);
    }

    @Test
    void aCrashLoopIsSeenAndTheRecoveryToo() {
        OpampConversation conversation = harness.websocket();
        replay(harness, conversation, "websocket", "000", "098");
        assertThat(status(harness.agent(SUPERVISOR))).isEqualTo(RemoteConfigStatus.FAILED);
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(false);
        replay(harness, conversation, "websocket", "101", "107");
        assertThat(status(harness.agent(SUPERVISOR))).isEqualTo(RemoteConfigStatus.APPLIED);
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(true);
    }

    @Test
    void anAgentThatChangesItsConnectionSettingsStartsAgain() {
        OpampConversation first = harness.websocket();
        replay(harness, first, "websocket", "000", "121");
        Agent gone = harness.agent(SUPERVISOR);
        assertThat(gone.connection().online()).isFalse();
        assertThat(gone.connection().cause()).contains(DisconnectCause.AGENT);

        OpampConversation second = harness.websocket();
        ServerToAgent answer = replay(harness, second, "websocket", "123", "123");
        assertThat(answer.getFlags() & ServerMessages.FULL_STATE).isZero();
        assertThat(harness.agent(SUPERVISOR).connection().online()).isTrue();
        // As it says, until its collector reports again.
        assertThat(harness.agent(SUPERVISOR).reported().healthy()).contains(false);
        replay(harness, second, "websocket", "125", "125");
        harness.database.takeStatements();
        replay(harness, second, "websocket", "127", "131");
        assertThat(harness.database.takeStatements()).isEmpty();
    }

    @Test
    void aUidThatNobodyIssuedClosesTheConnection() {
        OpampConversation conversation = harness.websocket();
        replay(harness, conversation, "websocket", "123", "131");
        AgentToServer renamed =
                Recording.agent("websocket", "134", "134").getFirst().agentMessage();
        assertThat(conversation.receive(renamed)).isInstanceOf(OpampConversation.Reply.Close.class);
        assertThat(harness.agents()).isEqualTo(1);
    }

    @Test
    void aServerWithoutMemoryAsksForTheFullState() {
        ServerToAgent answer = replay(harness, harness.websocket(), "restart", "b-000", "b-000");
        assertThat(answer.getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        assertThat(harness.agents()).isZero();
    }

    @Test
    void aServerThatRemembersAsksAsWellAndKeepsWhatItKnows() {
        replay(harness, harness.websocket(), "restart", "a-000", "a-014");
        AgentId id = id(Recording.agent("restart", "a-000", "a-000").getFirst());
        ServerToAgent answer = replay(harness, harness.websocket(), "restart", "b-000", "b-000");
        assertThat(answer.getFlags() & ServerMessages.FULL_STATE)
                .isEqualTo(ServerMessages.FULL_STATE);
        assertThat(status(harness.agent(id))).isEqualTo(RemoteConfigStatus.APPLIED);
        assertThat(harness.agent(id).connection().online()).isTrue();
    }

    @Test
    void aSupervisorThatIsShutDownIsAPlannedStop() {
        OpampConversation first = harness.websocket();
        replay(harness, first, "restart", "a-000", "a-014");
        OpampConversation second = harness.websocket();
        replay(harness, second, "restart", "b-000", "b-006");
        AgentId id = id(Recording.agent("restart", "a-000", "a-000").getFirst());
        Agent agent = harness.agent(id);
        assertThat(agent.connection().online()).isFalse();
        assertThat(agent.connection().cause()).contains(DisconnectCause.AGENT);
        // Its last word; that a stop is no failure is for the reader to say.
        assertThat(agent.reported().healthy()).contains(false);
        assertThat(agent.reported().health().toString()).contains("Supervisor is shutdown");
        AgentEvent last = AgentEvents.latest(harness.store, id, 1).getFirst();
        assertThat(last.text()).isEqualTo("planned stop of the agent");
        assertThat(last.severity()).isEqualTo("info");
        // The end of the socket, and of the one that was replaced, changes nothing more.
        second.end(Presence.Ending.of(DisconnectCause.NETWORK));
        first.end(Presence.Ending.of(DisconnectCause.NETWORK));
        assertThat(harness.agent(id).connection().cause()).contains(DisconnectCause.AGENT);

        replay(harness, harness.websocket(), "restart", "b-008", "b-016");
        assertThat(harness.agent(id).connection().online()).isTrue();
        assertThat(harness.agent(id).reported().healthy()).contains(true);
        assertThat(status(harness.agent(id))).isEqualTo(RemoteConfigStatus.APPLIED);
        // Only that it was killed in between was news.
        assertThat(harness.eventTypes(id)).filteredOn("health_changed"::equals).hasSize(2);
    }

    @Test
    void aCollectorThatIsKilledIsUnhealthyUntilItRunsAgain() {
        OpampConversation conversation = harness.websocket();
        AgentId id = id(Recording.agent("restart", "a-000", "a-000").getFirst());
        replay(harness, conversation, "restart", "a-000", "a-012");
        assertThat(harness.agent(id).reported().healthy()).contains(false);
        replay(harness, conversation, "restart", "a-014", "a-014");
        assertThat(harness.agent(id).reported().healthy()).contains(true);
        assertThat(harness.eventTypes(id)).endsWith("health_changed", "health_changed");
    }

    @Test
    void pollsOfOneAgentShareASession() {
        wants(harness, offered("002"));
        List<Recording> polls = Recording.agent("http", "000", "008");
        AgentId id = id(polls.getFirst());
        for (Recording poll : polls) {
            harness.clock.set(DecisionFixtures.NOW.plusMillis(poll.millis()));
            if (poll.name().equals("008")) {
                harness.database.takeStatements();
            }
            ServerToAgent answer =
                    SessionHarness.answer(
                            harness.conversation(
                                    SessionHarness.TOKEN,
                                    "192.0.2.1",
                                    OpampTransport.HTTP,
                                    new SessionHarness.Sent()),
                            poll.agentMessage());
            assertThat(answer.hasRemoteConfig()).isEqualTo(poll.name().equals("000"));
            assertThat(answer.getFlags() & ServerMessages.FULL_STATE).isZero();
        }
        assertThat(harness.database.takeStatements()).isEmpty();
        assertThat(status(harness.agent(id))).isEqualTo(RemoteConfigStatus.APPLIED);
        assertThat(harness.agent(id).connection().transport()).contains("http");
    }
}
