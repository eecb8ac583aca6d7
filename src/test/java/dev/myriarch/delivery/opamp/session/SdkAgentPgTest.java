package dev.myriarch.delivery.opamp.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.opamp.SessionHarness;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.Recording;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application whose SDK speaks OpAMP is listed, and is no collector. */
class SdkAgentPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentId ID =
            AgentId.parse("01a22a62-1ef2-7cec-afb3-7e86113adda6").orElseThrow();
    private static final String SDK = "telemetry.sdk.language";

    /** Status, remote configuration and its status, heartbeats. */
    private static final long OF_SDK = 0x3003;

    private final SessionHarness harness = new SessionHarness(DATABASE);
    private final OpampConversation conversation = harness.websocket();

    @AfterEach
    void close() {
        harness.close();
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private static AgentToServer described(
            long sequence, long capabilities, String service, String... keys) {
        AgentDescription.Builder description =
                AgentDescription.newBuilder()
                        .addIdentifyingAttributes(AgentMessages.attribute("service.name", service));
        for (String key : keys) {
            description.addNonIdentifyingAttributes(AgentMessages.attribute(key, "x"));
        }
        return AgentMessages.of(ID, sequence, capabilities)
                .setAgentDescription(description)
                .build();
    }

    private void assertUnassignedSdk() {
        Agent agent = harness.agent(ID);
        assertThat(agent.kind()).isEqualTo(AgentKind.SDK);
        assertThat(agent.assignment().fleet()).isEmpty();
        assertThat(agent.assignment().desired()).isEmpty();
        assertThat(agent.assignment().assigned()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "checkout, 0x3003, telemetry.sdk.name, SDK",
        "checkout, 0x1, telemetry.sdk.version, SDK",
        "debt-collector, 0x3003, telemetry.sdk.name os.description host.arch, SDK",
        "checkout, 0x7d47, telemetry.sdk.name, SDK",
        "checkout, 0x3003, telemetry.sdks, COLLECTOR",
        "otelcol-contrib, 0x3003, telemetry.sdk.name, COLLECTOR",
        "io.opentelemetry.collector, 0x3003, telemetry.sdk.name, COLLECTOR",
        "own-build, 0x7d47, telemetry.sdk.name os.description host.arch, COLLECTOR",
    })
    void theServerAndTheMigrationAgreeOnTheKind(
            String service, long capabilities, String keys, AgentKind kind) throws IOException {
        harness.desired = Optional.of(harness.render("receivers: {}\n"));

        boolean offered =
                SessionHarness.answer(
                                conversation, described(0, capabilities, service, keys.split(" ")))
                        .hasRemoteConfig();

        assertThat(harness.agent(ID).kind()).isEqualTo(kind);
        assertThat(offered).isEqualTo(kind == AgentKind.COLLECTOR);

        // As a release without this kind stored it.
        execute("UPDATE agents SET kind = 'collector'");
        harness.desire(ID, harness.desired.orElseThrow());
        execute(migration());
        if (kind == AgentKind.SDK) {
            assertUnassignedSdk();
        } else {
            assertThat(harness.agent(ID).assignment().desired()).isEqualTo(harness.desired);
        }
    }

    @Test
    void aCollectorThatTurnsOutToBeAnSdkLosesItsFleet() {
        harness.desired = Optional.of(harness.render("receivers: {}\n"));
        assertThat(
                        SessionHarness.answer(conversation, described(0, OF_SDK, "checkout"))
                                .hasRemoteConfig())
                .isTrue();

        assertThat(
                        SessionHarness.answer(
                                        harness.websocket(), described(1, OF_SDK, "checkout", SDK))
                                .hasRemoteConfig())
                .isFalse();

        assertUnassignedSdk();
    }

    @Test
    void aRealSupervisorWithSdkAttributesAndItsOwnNameStaysACollector() {
        AgentToServer.Builder first =
                Recording.agent("websocket", "000", "000").getFirst().agentMessage().toBuilder();
        first.getAgentDescriptionBuilder()
                .clearIdentifyingAttributes()
                .addIdentifyingAttributes(AgentMessages.attribute("service.name", "gateway"))
                .addNonIdentifyingAttributes(AgentMessages.attribute(SDK, "go"));

        SessionHarness.answer(conversation, first.build());

        assertThat(harness.agent(ID).kind()).isEqualTo(AgentKind.COLLECTOR);
    }

    private static String migration() throws IOException {
        try (Stream<Path> files =
                Files.list(Path.of("src/main/resources/dev/myriarch/db/migrations"))) {
            String sql =
                    Files.readString(
                            files.filter(file -> file.toString().endsWith("_sdk_agents.up.sql"))
                                    .findFirst()
                                    .orElseThrow());
            return sql.substring(sql.indexOf("UPDATE agents"));
        }
    }

    private static void execute(String sql) {
        int _ = DATABASE.database().update(sql, _ -> {});
    }
}
