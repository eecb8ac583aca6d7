package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ReportFingerprint;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentConfigMap;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.lib.proto.RemoteConfigStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.redaction.DescribedLocation;
import dev.myriarch.lib.redaction.KnownSecrets;
import dev.myriarch.lib.redaction.SecretFingerprints;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent resumes after an orderly close, and after nothing else. */
class ResumePgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID = new AgentId(new UUID(77, 1));
    private static final String SECRET = "Teapot-19-grey";

    private final SessionHarness harness = new SessionHarness(DATABASE);
    private OpampConversation connection = harness.websocket();

    @BeforeEach
    void settle() {
        send(described(0));
        send(AgentMessages.of(ID, 1).setHealth(ComponentHealth.newBuilder().setHealthy(true)));
        send(AgentMessages.of(ID, 2));
    }

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    @Test
    void resumesOnceAndTheCloseIsOneUpdate() throws InterruptedException {
        harness.database.takeStatements();
        reconnect();
        assertThat(harness.database.takeStatements())
                .filteredOn(sql -> !sql.equals("BEGIN"))
                .hasSize(1);
        assertThat(harness.agent(ID).connection().online()).isFalse();
        assertThat(harness.agent(ID).connection().shortRuns()).isZero();
        assertThat(requestsFullState(3)).isFalse();
        assertThat(harness.eventTypes(ID)).containsExactly("registered", "connected");

        connection.end(Presence.Ending.of(DisconnectCause.NETWORK));
        connection = harness.websocket();
        assertThat(requestsFullState(3)).isTrue();
    }

    @Test
    void orderlyCloseOfALongConnectionEndsACrashLoop() throws InterruptedException {
        assertThat(DATABASE.database().update("UPDATE agents SET short_runs = 5", _ -> {})).isOne();
        reconnect();
        assertThat(harness.agent(ID).connection().shortRuns()).isEqualTo(5);

        send(AgentMessages.of(ID, 3));
        harness.clock.advance(Duration.ofHours(1));
        reconnect();
        assertThat(harness.agent(ID).connection().isCrashLooping()).isFalse();
    }

    @Test
    void crashOfTheCollectorAfterAResumeIsAnEvent() throws InterruptedException {
        reconnect();
        send(
                AgentMessages.of(ID, 3)
                        .setHealth(ComponentHealth.newBuilder().setStatus("StatusStarting")));
        assertThat(harness.eventTypes(ID)).contains("health_changed");
    }

    @Test
    void offerAfterTheFirstReadIsInTheFirstResponse() throws InterruptedException {
        reconnect();
        harness.desire(ID, harness.render("old: {}"));
        harness.database.setBefore(sql -> {
            if (sql.equals("BEGIN")) {
                harness.desire(ID, harness.render("new: {}"));
                harness.sessions.countChange(ID);
            }
        });
        assertThat(send(AgentMessages.of(ID, 3)).getRemoteConfig().getConfigHash().toByteArray())
                .isEqualTo(harness.render("new: {}").toBytes());
    }

    @Test
    void messageThatCrossesTheCloseIsAGapEvenBeforeADescription() throws InterruptedException {
        connection.handOver(Presence.Ending.of(DisconnectCause.REPLICA_STOPPED));
        assertThat(connection.receive(AgentMessages.of(ID, 3).build()))
                .isInstanceOf(OpampConversation.Reply.Close.class);
        connection = harness.websocket();
        assertThat(send(described(4)).getFlags()).isEqualTo(ServerMessages.FULL_STATE);
    }

    @Test
    void failedReportPreventsAResumeUntilTheFullStateArrives() throws InterruptedException {
        harness.database.setAway(true);
        send(AgentMessages.of(ID, 3).setHealth(ComponentHealth.newBuilder().setLastError("lost")));
        harness.database.setAway(false);
        reconnect();
        assertThat(requestsFullState(4)).isTrue();
        reconnect();
        assertThat(requestsFullState(5)).isTrue();
        send(described(6));
        reconnect();
        assertThat(requestsFullState(7)).isFalse();
        assertThat(harness.registry.expose())
                .contains("myriarch_opamp_reconnects_total{result=\"resumed\"} 1")
                .contains("myriarch_opamp_reconnects_total{result=\"full_state\"} 2");
    }

    @Test
    void failedWriteOfTheResumePointMeansFullState() throws InterruptedException {
        harness.database.setAway(true);
        reconnect();
        harness.database.setAway(false);
        assertThat(requestsFullState(3)).isTrue();
    }

    @Test
    void agentThatIsApplyingDoesNotResume() throws InterruptedException {
        send(
                AgentMessages.of(ID, 3)
                        .setRemoteConfigStatus(
                                RemoteConfigStatus.newBuilder()
                                        .setStatus(
                                                RemoteConfigStatuses
                                                        .RemoteConfigStatuses_APPLYING)));
        reconnect();
        assertThat(requestsFullState(4)).isTrue();
    }

    @Test
    void sessionThatOutlivedADatabaseConnectionDoesNotResume() throws InterruptedException {
        harness.sessions.all().forEach(AgentSession::suspectStore);
        reconnect();
        assertThat(requestsFullState(3)).isTrue();
    }

    @Test
    void fullStateAfterAFailoverRestoresLostReportsAndAllowsAResume() throws InterruptedException {
        assertThat(DATABASE.database().update("UPDATE agents SET capabilities = 0", _ -> {}))
                .isOne();
        harness.sessions.all().forEach(AgentSession::suspectStore);
        assertThat(requestsFullState(4)).as("after a gap").isTrue();
        send(described(5));
        assertThat(harness.agent(ID).description().capabilities()).isNotZero();

        reconnect();
        assertThat(requestsFullState(6)).isFalse();
    }

    @Test
    void secretOfALaterCommitLeavesTheStoredHealthAtTheNextReconnect() throws InterruptedException {
        ComponentHealth health =
                ComponentHealth.newBuilder().setHealthy(true).setLastError("saw " + SECRET).build();
        send(AgentMessages.of(ID, 3).setHealth(health));
        assertThat(harness.rows()).anyMatch(row -> row.contains(SECRET));

        harness.knownSecrets = KnownSecrets.of(List.of(SECRET, "Kettle-20-blue"));
        reconnect();
        assertThat(requestsFullState(4)).isTrue();
        send(described(5).setHealth(health));
        assertThat(harness.rows()).noneMatch(row -> row.contains(SECRET));

        harness.knownSecrets = KnownSecrets.of(List.of("Kettle-20-blue", SECRET));
        reconnect();
        assertThat(requestsFullState(6)).isFalse();
    }

    @Test
    void laterHostSecretLeavesTheEffectiveConfigAtTheNextReconnect() throws InterruptedException {
        ByteString body = ByteString.copyFromUtf8("exporters:\n  file: {path: " + SECRET + "}\n");
        AgentConfigFile file = AgentConfigFile.newBuilder().setBody(body).build();
        EffectiveConfig config =
                EffectiveConfig.newBuilder()
                        .setConfigMap(AgentConfigMap.newBuilder().putConfigMap("", file))
                        .build();
        send(AgentMessages.of(ID, 3).setEffectiveConfig(config));
        assertThat(harness.store.withEffectiveText(List.of(ID), SECRET)).containsExactly(ID);

        byte[] key = new byte[32];
        harness.hostSecrets = new SecretFingerprints(key, SecretFingerprints.of(key, SECRET));
        reconnect();
        assertThat(requestsFullState(4)).isTrue();
        send(described(5).setEffectiveConfig(config));

        assertThat(harness.store.withEffectiveText(List.of(ID), SECRET)).isEmpty();
    }

    @Test
    void agentResumesAtTheEndOfAReconnectStorm() throws InterruptedException {
        reconnect();
        harness.clock.advance(Duration.ofMinutes(4));

        assertThat(requestsFullState(3)).isFalse();
    }

    @Test
    void pollDoesNotResume() throws InterruptedException {
        reconnect();
        connection =
                harness.conversation(
                        SessionHarness.TOKEN,
                        "192.0.2.1",
                        OpampTransport.HTTP,
                        new SessionHarness.Sent());
        assertThat(requestsFullState(3)).isTrue();
    }

    /** The first two are what the previous release writes for a WebSocket and for a poll. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "connection_id = gen_random_uuid()",
                "connection_id = NULL",
                "disconnected_at = disconnected_at - interval '5 minutes'",
                "resume_fingerprint = 'other'",
                "remote_address = '192.0.2.2'",
                "credential = ''",
                "offer_restored_at = now()",
                "conflict_at = now(), conflict_count = 1",
                "resync_requested_at = now()",
                "healthy = FALSE"
            })
    void doubtAboutTheStoredAgentMeansFullState(String change) throws InterruptedException {
        reconnect();
        assertThat(DATABASE.database().update("UPDATE agents SET " + change, Jdbc.Binder.NONE))
                .isOne();
        assertThat(requestsFullState(3)).isTrue();
    }

    @Test
    void fingerprintChangesWithTheRedactionKeyAndTheSizeLimit() {
        assertThat(fingerprint("a", 1))
                .isEqualTo(fingerprint("a", 1))
                .isNotIn(fingerprint("b", 1), fingerprint("a", 2));
    }

    private static String fingerprint(String key, long limit) {
        byte[] bytes = key.repeat(16).getBytes(StandardCharsets.UTF_8);
        return ReportFingerprint.of(new SecretRedactor(bytes, DescribedLocation.UNKNOWN), limit)
                .current();
    }

    private void reconnect() throws InterruptedException {
        connection.handOver(Presence.Ending.of(DisconnectCause.REPLICA_STOPPED));
        connection.end(Presence.Ending.of(DisconnectCause.REPLICA_STOPPED));
        connection = harness.websocket();
    }

    private boolean requestsFullState(long sequence) {
        ServerToAgent response = send(AgentMessages.of(ID, sequence));
        assertThat(response.hasErrorResponse()).isFalse();
        return response.getFlags() == ServerMessages.FULL_STATE;
    }

    private static AgentToServer.Builder described(long sequence) {
        return AgentMessages.of(ID, sequence)
                .setAgentDescription(AgentDescription.getDefaultInstance());
    }

    private ServerToAgent send(AgentToServer.Builder message) {
        return SessionHarness.answer(connection, message.build());
    }
}
