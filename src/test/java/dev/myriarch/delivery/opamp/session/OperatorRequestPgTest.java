package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.decision.DecisionFixtures;
import dev.myriarch.delivery.opamp.decision.RestartWatch;
import dev.myriarch.delivery.opamp.wire.CapabilityBits;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.FailureAdvice;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.CommandType;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.RemoteConfigStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What operators ask of agents, with the answers of a real supervisor. */
class OperatorRequestPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId SUPERVISOR =
            AgentId.parse("01a22a62-1ef2-7cec-afb3-7e86113adda6").orElseThrow();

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

    private OpampConversation connect() {
        return harness.conversation(
                SessionHarness.TOKEN, "192.0.2.1", OpampTransport.WEBSOCKET, sent);
    }

    private void replay(OpampConversation conversation, String first, String last) {
        for (Recording recording : Recording.agent("websocket", first, last)) {
            harness.clock.set(DecisionFixtures.NOW.plusMillis(recording.millis()));
            ServerToAgent answer = SessionHarness.answer(conversation, recording.agentMessage());
            assertThat(answer.hasErrorResponse()).isFalse();
            assertThat(answer.hasCommand()).isFalse();
        }
    }

    private ServerToAgent heartbeat(OpampConversation conversation, long sequence) {
        return heartbeat(conversation, sequence, DecisionFixtures.CAPABILITIES);
    }

    private ServerToAgent heartbeat(
            OpampConversation conversation, long sequence, long capabilities) {
        return SessionHarness.answer(
                conversation, AgentMessages.of(SUPERVISOR, sequence, capabilities).build());
    }

    private static long lastSequence(String name) {
        return Recording.agent("websocket", name, name).getFirst().agentMessage().getSequenceNum();
    }

    private AgentSession session() {
        return harness.sessions.find(SUPERVISOR).orElseThrow();
    }

    private void requestRestart() {
        Instant now = harness.clock.instant();
        assertThat(harness.store.requestRestart(SUPERVISOR, now)).isTrue();
    }

    private AgentEvent lastEvent() {
        return AgentEvents.latest(harness.store, SUPERVISOR, 1).getFirst();
    }

    private static void isCommandAlone(ServerToAgent message) {
        assertThat(message.getCommand().getType()).isEqualTo(CommandType.CommandType_Restart);
        assertThat(message.toBuilder().clearCommand().build())
                .isEqualTo(ServerMessages.to(SUPERVISOR).build());
    }

    @Test
    void aRestartIsPushedOnceAndItsEndIsTold() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "107");
        requestRestart();
        harness.manager.pushes().push(session());
        assertThat(sent.messages).hasSize(1);
        isCommandAlone(sent.messages.getFirst());
        assertThat(lastEvent().type()).isEqualTo("restart_sent");
        harness.manager.pushes().push(session());
        assertThat(sent.messages).hasSize(1);

        replay(conversation, "110", "118");
        assertThat(harness.eventTypes(SUPERVISOR)).endsWith("restart_sent", "restarted");
        assertThat(lastEvent().text()).startsWith("the collector is healthy again");
        assertThat(harness.agent(SUPERVISOR).upkeep().restartRequested()).isEmpty();
        // The stop and the start that the operator wanted are no trouble.
        assertThat(harness.eventTypes(SUPERVISOR).getLast()).isNotEqualTo("health_changed");
    }

    @Test
    void componentsThatStartOneAfterTheOtherAreOneRestart() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "107");
        requestRestart();
        harness.manager.pushes().push(session());

        startAndRun(conversation);
        startAndRun(conversation);
        assertThat(harness.eventTypes(SUPERVISOR)).endsWith("restart_sent", "restarted");

        harness.clock.advance(Duration.ofSeconds(5));
        startAndRun(conversation);
        assertThat(harness.eventTypes(SUPERVISOR))
                .endsWith("restarted", "health_changed", "health_changed");
    }

    private void startAndRun(OpampConversation conversation) {
        for (String status : List.of("StatusStarting", "StatusOK")) {
            AgentToServer.Builder message =
                    AgentMessages.of(SUPERVISOR, session().lastSequence().orElseThrow() + 1);
            message.getHealthBuilder().setHealthy(status.equals("StatusOK")).setStatus(status);
            SessionHarness.answer(conversation, message.build());
        }
    }

    @Test
    void anOfferGoesBeforeTheCommandInAMessageOfItsOwn() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "006");
        ConfigHash wanted = harness.render("a: 1\n");
        harness.desire(SUPERVISOR, wanted);
        requestRestart();
        harness.manager.pushes().push(session());
        assertThat(sent.messages).hasSize(2);
        assertThat(sent.messages.getFirst().hasRemoteConfig()).isTrue();
        isCommandAlone(sent.messages.getLast());
    }

    @Test
    void aReplicaThatHeardNothingSendsTheCommandWithALaterAnswer() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "107");
        long next = lastSequence("107") + 1;
        requestRestart();
        assertThat(heartbeat(conversation, next).hasCommand()).isFalse();
        // The bus was away and came back.
        session().wantRefresh();
        harness.bus.clear();
        isCommandAlone(heartbeat(conversation, next + 1));
        assertThat(harness.bus.published())
                .containsExactly(new BusEvent.AgentStateChanged(List.of(SUPERVISOR)));
        assertThat(heartbeat(conversation, next + 2).hasCommand()).isFalse();
        assertThat(sent.messages).isEmpty();
    }

    @Test
    void anAgentThatPollsIsRestartedWithItsNextPoll() {
        for (Recording poll : Recording.agent("http", "000", "006")) {
            SessionHarness.answer(poll(), poll.agentMessage());
        }
        AgentToServer last = Recording.agent("http", "008", "008").getFirst().agentMessage();
        AgentId id = AgentId.ofBytes(last.getInstanceUid().toByteArray()).orElseThrow();
        assertThat(harness.store.requestRestart(id, harness.clock.instant())).isTrue();
        harness.sessions.find(id).orElseThrow().wantRefresh();
        assertThat(SessionHarness.answer(poll(), last).hasCommand()).isTrue();
        AgentToServer after = last.toBuilder().setSequenceNum(last.getSequenceNum() + 1).build();
        assertThat(SessionHarness.answer(poll(), after).hasCommand()).isFalse();
    }

    private OpampConversation poll() {
        return harness.conversation(SessionHarness.TOKEN, "192.0.2.1", OpampTransport.HTTP, sent);
    }

    @Test
    void aRestartWaitsForAnAgentForFiveMinutesOnly() {
        OpampConversation first = connect();
        replay(first, "000", "107");
        first.end(Presence.Ending.of(DisconnectCause.NETWORK));
        requestRestart();
        harness.clock.advance(Duration.ofMinutes(4));
        assertThat(harness.manager.expire()).isEmpty();
        OpampConversation second = connect();
        long next = lastSequence("107") + 1;
        // The first answer asks for everything, which must not get lost beside a command.
        assertThat(heartbeat(second, next).getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        isCommandAlone(heartbeat(second, next + 1));
        second.end(Presence.Ending.of(DisconnectCause.NETWORK));

        requestRestart();
        harness.clock.advance(Duration.ofMinutes(5));
        OpampConversation third = connect();
        heartbeat(third, next + 2);
        assertThat(heartbeat(third, next + 3).hasCommand()).isFalse();
        assertThat(lastEvent().type()).isEqualTo("restart_expired");
    }

    @Test
    void theLeaderGivesUpWhatNobodyTook() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "000");
        conversation.end(Presence.Ending.of(DisconnectCause.NETWORK));
        requestRestart();
        harness.clock.advance(OperatorRequests.EXPIRY.plusSeconds(1));
        assertThat(harness.manager.expire()).containsExactly(SUPERVISOR);
        assertThat(lastEvent().type()).isEqualTo("restart_expired");
        assertThat(harness.manager.expire()).isEmpty();
    }

    @Test
    void anAgentThatLostTheCapabilityMeanwhileIsNotRestarted() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "107");
        long next = lastSequence("107") + 1;
        heartbeat(
                conversation,
                next,
                DecisionFixtures.CAPABILITIES & ~CapabilityBits.ACCEPTS_RESTART);
        requestRestart();
        harness.manager.pushes().push(session());
        assertThat(sent.messages).isEmpty();
        assertThat(lastEvent().type()).isEqualTo("restart_failed");
        assertThat(lastEvent().text()).contains("does not accept the command any more");
    }

    @Test
    void aCollectorThatFailsAfterTheCommandIsTold() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "023");
        requestRestart();
        harness.manager.pushes().push(session());
        // The health of a collector whose start fails.
        replay(conversation, "036", "036");
        assertThat(harness.eventTypes(SUPERVISOR)).contains("restart_failed");
    }

    @ParameterizedTest
    @CsvSource({"0, 3, false, false", "1, 3, true, true", "0, 120, true, false"})
    void aCleanExitIsNoFaultOnlyWhileARestartIsUnderWay(
            int code, int seconds, boolean isFault, boolean failsRestart) {
        OpampConversation conversation = connect();
        replay(conversation, "000", "107");
        requestRestart();
        harness.manager.pushes().push(session());
        harness.clock.advance(Duration.ofSeconds(seconds));
        String error =
                "Agent process PID=1533 exited unexpectedly, exit code=%d. Will restart in a bit..."
                        .formatted(code);

        SessionHarness.answer(
                conversation,
                AgentMessages.of(SUPERVISOR, lastSequence("107") + 1, DecisionFixtures.CAPABILITIES)
                        .setHealth(ComponentHealth.newBuilder().setLastError(error))
                        .build());

        assertThat(harness.eventTypes(SUPERVISOR).contains("restart_failed"))
                .isEqualTo(failsRestart);
        assertThat(lastEvent().text().startsWith("unhealthy: Agent process exited"))
                .isEqualTo(isFault);
    }

    @Test
    void aCollectorThatSaysNothingOfTheRestartIsNotWaitedForForEver() {
        OpampConversation conversation = connect();
        replay(conversation, "000", "107");
        long next = lastSequence("107") + 1;
        requestRestart();
        harness.manager.pushes().push(session());
        harness.clock.advance(RestartWatch.PATIENCE.minusSeconds(1));
        heartbeat(conversation, next);
        assertThat(harness.eventTypes(SUPERVISOR)).doesNotContain("restart_unconfirmed");
        harness.clock.advance(Duration.ofSeconds(1));
        heartbeat(conversation, next + 1);
        heartbeat(conversation, next + 2);
        assertThat(harness.eventTypes(SUPERVISOR)).containsOnlyOnce("restart_unconfirmed");
    }

    @Test
    void aConnectionThatBreaksUnderTheCommandIsTold() {
        PushChannel broken =
                new PushChannel() {
                    @Override
                    public void send(ServerToAgent message) throws IOException {
                        throw new IOException("gone");
                    }

                    @Override
                    public void close(int code, String reason) {}
                };
        OpampConversation conversation =
                harness.conversation(
                        SessionHarness.TOKEN, "192.0.2.1", OpampTransport.WEBSOCKET, broken);
        replay(conversation, "000", "107");
        requestRestart();
        harness.manager.pushes().push(session());
        assertThat(lastEvent().type()).isEqualTo("restart_failed");
        assertThat(lastEvent().text()).contains("the connection broke");
    }

    @Test
    void aResyncAsksForEverythingOnceAndOffersWhatHadFailed() {
        OpampConversation conversation = connect();
        ConfigHash wanted = harness.render("a: 1\n");
        replay(conversation, "000", "107");
        harness.desire(SUPERVISOR, wanted);
        assertThat(AgentReports.failed(harness.store, SUPERVISOR, wanted)).isTrue();
        harness.manager.pushes().push(session());
        assertThat(sent.messages).isEmpty();

        assertThat(harness.store.requestResync(SUPERVISOR, harness.clock.instant())).isTrue();
        harness.manager.pushes().push(session());
        assertThat(sent.messages).hasSize(1);
        assertThat(sent.messages.getFirst().getFlags()).isEqualTo(ServerMessages.FULL_STATE);
        assertThat(sent.messages.getFirst().hasRemoteConfig()).isTrue();
        harness.manager.pushes().push(session());
        assertThat(sent.messages).hasSize(1);
        assertThat(harness.agent(SUPERVISOR).upkeep().resyncRequested()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "signal: killed, 1 3 7, more CPU",
        "exit status 1, '', does not show",
        "'exit status 1, output: config validation failed: signal: killed', '', ''"
    })
    void onlyAValidationThatTimedOutIsOfferedAgain(String exit, String minutes, String advice) {
        OpampConversation conversation = connect();
        ConfigHash wanted = harness.render("a: 1\n");
        replay(conversation, "000", "107");
        harness.desire(SUPERVISOR, wanted);
        harness.manager.pushes().push(session());
        long sequence = lastSequence("107") + 1;
        String error =
                "configuration validation failed: config validation failed: %s, output: "
                        .formatted(exit);
        SessionHarness.answer(
                conversation,
                AgentMessages.of(SUPERVISOR, sequence, DecisionFixtures.CAPABILITIES)
                        .setRemoteConfigStatus(
                                RemoteConfigStatus.newBuilder()
                                        .setLastRemoteConfigHash(
                                                ByteString.copyFrom(wanted.toBytes()))
                                        .setStatus(RemoteConfigStatuses.RemoteConfigStatuses_FAILED)
                                        .setErrorMessage(error))
                        .build());

        List<String> offeredAt = new ArrayList<>();
        for (int minute = 1; minute <= 20; minute++) {
            harness.clock.advance(Duration.ofMinutes(1));
            if (heartbeat(conversation, sequence + minute).hasRemoteConfig()) {
                offeredAt.add(String.valueOf(minute));
            }
        }

        assertThat(String.join(" ", offeredAt)).isEqualTo(minutes);
        assertThat(harness.agent(SUPERVISOR).assignment().failed()).contains(wanted);
        assertThat(FailureAdvice.of(ShortCause.of(error)).text()).contains(advice);
    }

    @Test
    void aResyncThatNobodyHeardOfWaitsForTheNextConnection() {
        OpampConversation first = connect();
        replay(first, "000", "107");
        first.end(Presence.Ending.of(DisconnectCause.NETWORK));
        assertThat(harness.store.requestResync(SUPERVISOR, harness.clock.instant())).isTrue();
        OpampConversation second = connect();
        // Says who it is, which alone would do.
        AgentToServer described =
                Recording.agent("websocket", "123", "123").getFirst().agentMessage();
        assertThat(SessionHarness.answer(second, described).getFlags() & ServerMessages.FULL_STATE)
                .isEqualTo(ServerMessages.FULL_STATE);
        assertThat(heartbeat(second, described.getSequenceNum() + 1).getFlags()).isZero();
        assertThat(List.copyOf(harness.eventTypes(SUPERVISOR))).contains("connected");
    }
}
