package dev.myriarch.delivery.opamp.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.delivery.opamp.session.OpampConversation;
import dev.myriarch.delivery.opamp.wire.OpampTransport;
import dev.myriarch.delivery.opamp.wire.ServerMessages;
import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.testing.AgentEvents;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A supervisor that restarts while it applies, and so applies for nobody. */
class StaleApplyingPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID = new AgentId(new UUID(3, 3));

    private final SessionHarness harness = new SessionHarness(DATABASE);
    private final ConfigHash wanted = harness.render("a: 1\n");
    private final OpampConversation first = harness.websocket();
    private long sequence;

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    /** The agent was offered the configuration and is applying it since. */
    @BeforeEach
    void apply() {
        harness.desired = Optional.of(wanted);
        assertThat(offers(first, described())).isTrue();
        assertThat(offers(first, applying())).isFalse();
    }

    private AgentToServer.Builder message() {
        return AgentMessages.of(ID, sequence++);
    }

    private AgentToServer heartbeat() {
        return message().build();
    }

    private AgentToServer described() {
        return message()
                .setAgentDescription(
                        AgentDescription.newBuilder()
                                .addIdentifyingAttributes(
                                        AgentMessages.attribute("service.name", "otelcol")))
                .build();
    }

    private AgentToServer applying() {
        return applying(wanted);
    }

    private AgentToServer applying(ConfigHash hash) {
        AgentToServer.Builder message = message();
        message.getRemoteConfigStatusBuilder()
                .setLastRemoteConfigHash(ByteString.copyFrom(hash.toBytes()))
                .setStatus(RemoteConfigStatuses.RemoteConfigStatuses_APPLYING);
        return message.build();
    }

    private static boolean offers(OpampConversation conversation, AgentToServer message) {
        return SessionHarness.answer(conversation, message).hasRemoteConfig();
    }

    private OpampConversation polling() {
        return harness.conversation(
                SessionHarness.TOKEN, "192.0.2.1", OpampTransport.HTTP, new SessionHarness.Sent());
    }

    private void wait90Seconds() {
        harness.clock.advance(Duration.ofSeconds(90));
    }

    private AgentEvent lastEvent() {
        return AgentEvents.latest(harness.store, ID, 1).getFirst();
    }

    @Test
    void afterAReconnectItIsOfferedOnceMoreAndThatIsTold() {
        OpampConversation second = harness.websocket();
        assertThat(offers(second, applying())).isFalse();
        harness.clock.advance(Duration.ofSeconds(89));
        assertThat(offers(second, heartbeat())).isFalse();
        harness.clock.advance(Duration.ofSeconds(1));
        assertThat(offers(second, heartbeat())).isTrue();
        assertThat(lastEvent().type()).isEqualTo("config_offered");
        assertThat(lastEvent().severity()).isEqualTo("warning");
        assertThat(lastEvent().details().entries())
                .containsEntry("hash", Value.of(wanted.hex()))
                .containsEntry("reason", Value.of("stale_applying"))
                .containsEntry("resync", Value.of("false"))
                .containsEntry("applyingSeconds", Value.of("90"));
        assertThat(harness.registry.expose())
                .contains("myriarch_opamp_config_reoffers_total{reason=\"stale_applying\"} 1\n");
        wait90Seconds();
        assertThat(offers(second, heartbeat())).isFalse();
    }

    @Test
    void theConnectionThatMadeTheOfferWaitsForIt() {
        wait90Seconds();
        assertThat(offers(first, heartbeat())).isFalse();
    }

    @Test
    void aConnectionThatHeardNoStatusOffersNothing() {
        OpampConversation second = harness.websocket();
        SessionHarness.answer(second, heartbeat());
        wait90Seconds();
        assertThat(offers(second, heartbeat())).isFalse();
    }

    @Test
    void whatIsNotStoredForAMomentIsOfferedLater() {
        ConfigHash other = new ConfigHash("cc".repeat(32));
        harness.desire(ID, other);
        OpampConversation second = harness.websocket();
        SessionHarness.answer(second, applying(other));
        wait90Seconds();
        assertThat(offers(second, heartbeat())).isFalse();
        harness.rendered.put(other, new byte[] {'b'});
        harness.clock.advance(OfferHistory.PAUSE);
        assertThat(offers(second, heartbeat())).isTrue();
        assertThat(lastEvent().severity()).isEqualTo("warning");
    }

    @Test
    void anAgentThatPollsIsReadOnceBeforeTheOffer() {
        SessionHarness.answer(polling(), applying());
        wait90Seconds();
        harness.database.takeStatements();
        assertThat(offers(polling(), heartbeat())).isTrue();
        assertThat(harness.database.takeStatements())
                .filteredOn(sql -> sql.startsWith("SELECT"))
                .hasSize(1);
    }

    @Test
    void whatAnotherReplicaHeardMeanwhileCounts() {
        SessionHarness.answer(polling(), applying());
        wait90Seconds();
        Instant now = harness.clock.instant();
        AgentReports.remoteConfig(
                harness.store,
                ID,
                new Reported.RemoteConfig(
                        Optional.of(wanted), RemoteConfigStatus.APPLIED, "", now));
        assertThat(offers(polling(), heartbeat())).isFalse();
    }

    @Test
    void aReadThatFailsCostsNoAnswerAndTheNextOneTriesAgain() {
        SessionHarness.answer(polling(), applying());
        wait90Seconds();
        harness.database.setAway(true);
        assertThat(SessionHarness.answer(polling(), heartbeat()))
                .isEqualTo(ServerMessages.to(ID).build());
        harness.database.setAway(false);
        assertThat(offers(polling(), heartbeat())).isTrue();
    }
}
