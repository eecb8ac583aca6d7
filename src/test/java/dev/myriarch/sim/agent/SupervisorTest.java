package dev.myriarch.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.proto.AgentIdentification;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ConnectionSettingsOffers;
import dev.myriarch.lib.proto.OpAMPConnectionSettings;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.proto.ServerToAgentCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SupervisorTest {
    private static final String GOOD =
            """
            receivers: {nop: null}
            exporters: {debug: {verbosity: basic}}
            service:
              pipelines:
                logs: {receivers: [nop], exporters: [debug]}
            """;

    private final PlayedSupervisor played = new PlayedSupervisor(Behavior.DEFAULT);

    @Test
    void theFirstMessageTellsEverythingAndOfTheComponentsTheHash() {
        AgentToServer first = played.happens(played.supervisor::opened).getFirst();

        assertThat(first.getSequenceNum()).isZero();
        assertThat(first.getAgentDescription().getNonIdentifyingAttributesList())
                .extracting(a -> a.getKey() + "=" + a.getValue().getStringValue())
                .contains("host.name=ber-pos-01", "os.type=linux", "site.country=DE");
        assertThat(first.getAvailableComponents().getHash().size()).isEqualTo(32);
        assertThat(first.getAvailableComponents().getComponentsMap()).isEmpty();
        assertThat(first.getHealth().getHealthy()).isFalse();
    }

    @Test
    void aGoodConfigurationIsAppliedWhenTheTimeoutOfTheSupervisorIsOver() {
        played.happens(played.supervisor::opened);

        AgentToServer applying = played.hears(PlayedSupervisor.offer(GOOD)).getFirst();
        List<AgentToServer> starting = played.pass(Duration.ofSeconds(4));
        List<AgentToServer> applied = played.pass(Duration.ofSeconds(2));

        assertThat(status(applying)).isEqualTo(RemoteConfigStatuses.RemoteConfigStatuses_APPLYING);
        assertThat(starting).noneMatch(AgentToServer::hasRemoteConfigStatus);
        assertThat(starting.getLast().getHealth().getHealthy()).isTrue();
        assertThat(starting.getLast().getHealth().getComponentHealthMapMap())
                .containsOnlyKeys("extensions", "pipeline:logs");
        assertThat(starting.stream().filter(AgentToServer::hasEffectiveConfig).toList())
                .singleElement()
                .extracting(SupervisorTest::effective)
                .asString()
                .contains("verbosity: basic", "sampling_initial: 2", "host.name: ber-pos-01");
        assertThat(status(applied.getLast()))
                .isEqualTo(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
        // The same offer once more is no news.
        assertThat(played.hears(PlayedSupervisor.offer(GOOD))).isEmpty();
    }

    @Test
    void anUnknownComponentFailsAndTheCollectorCrashesUntilSomethingElseIsOffered() {
        played.happens(played.supervisor::opened);
        played.hears(PlayedSupervisor.offer(GOOD.replace("debug", "doesnotexist")));

        List<AgentToServer> crashing = played.pass(Duration.ofSeconds(12));

        assertThat(crashing.stream().filter(AgentToServer::hasRemoteConfigStatus).toList())
                .singleElement()
                .satisfies(failed -> {
                    assertThat(status(failed))
                            .isEqualTo(RemoteConfigStatuses.RemoteConfigStatuses_FAILED);
                    assertThat(failed.getRemoteConfigStatus().getErrorMessage())
                            .contains("unknown type: \"doesnotexist\"")
                            .startsWith("Agent exited unexpectedly with exit code 1");
                });
        assertThat(crashing.stream().filter(m -> m.getHealth().getLastError().contains("exited")))
                .hasSize(3);

        // As the real one does: nothing is to be changed, so it calls the offer applied.
        assertThat(played.hears(PlayedSupervisor.offer(GOOD.replace("debug", "doesnotexist"))))
                .singleElement()
                .returns(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED, SupervisorTest::status);
        assertThat(played.pass(Duration.ofSeconds(6)))
                .anyMatch(message -> message.getHealth().getLastError().contains("exited"));

        played.hears(PlayedSupervisor.offer(GOOD));
        List<AgentToServer> recovered = played.pass(Duration.ofSeconds(6));
        assertThat(status(recovered.getLast()))
                .isEqualTo(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
    }

    @Test
    void aConfigurationThatComesWhileAnotherIsAppliedHasTheWholeTimeForItself() {
        played.happens(played.supervisor::opened);
        played.hears(PlayedSupervisor.offer(GOOD));
        played.pass(Duration.ofMillis(4990));
        played.hears(PlayedSupervisor.offer(GOOD.replace("basic", "detailed")));

        assertThat(played.pass(Duration.ofMillis(4990)))
                .noneMatch(AgentToServer::hasRemoteConfigStatus);
        assertThat(
                        played.pass(Duration.ofSeconds(1)).stream()
                                .filter(AgentToServer::hasRemoteConfigStatus))
                .singleElement()
                .returns(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED, SupervisorTest::status);
    }

    @Test
    void aRestartStopsAndStartsTheCollectorWithoutAStatus() {
        played.happens(played.supervisor::opened);
        played.hears(PlayedSupervisor.offer(GOOD));
        played.pass(Duration.ofSeconds(6));

        played.hears(
                ServerToAgent.newBuilder()
                        .setCommand(ServerToAgentCommand.getDefaultInstance())
                        .build());

        assertThat(played.pass(Duration.ofSeconds(2)))
                .noneMatch(AgentToServer::hasRemoteConfigStatus)
                .filteredOn(AgentToServer::hasHealth)
                .extracting(message -> message.getHealth().getStatus())
                .containsExactly("StatusStopping", "StatusStarting", "StatusOK");
    }

    @Test
    void heartbeatsComeThirtySecondsAfterTheLastMessageOrAsTheServerWants() {
        played.happens(played.supervisor::opened);
        assertThat(played.pass(Duration.ofSeconds(29))).isEmpty();
        assertThat(played.pass(Duration.ofSeconds(61))).hasSize(3);

        List<AgentToServer> goodbye =
                played.hears(
                        ServerToAgent.newBuilder()
                                .setConnectionSettings(
                                        ConnectionSettingsOffers.newBuilder()
                                                .setOpamp(
                                                        OpAMPConnectionSettings.newBuilder()
                                                                .setHeartbeatIntervalSeconds(5)))
                                .build());
        assertThat(goodbye).singleElement().matches(AgentToServer::hasAgentDisconnect);
        assertThat(played.otherEffects).containsExactly(new SimEffect.Reconnect());
        assertThat(played.happens(played.supervisor::opened).getFirst().getSequenceNum()).isZero();
        assertThat(played.pass(Duration.ofSeconds(5))).hasSize(1);
    }

    @Test
    void aLostConnectionGoesOnWithTheNextNumberAndNothingElse() {
        played.happens(played.supervisor::opened);
        played.supervisor.lost();
        assertThat(played.pass(Duration.ofMinutes(5))).isEmpty();

        AgentToServer next = played.happens(played.supervisor::opened).getFirst();

        assertThat(next.getSequenceNum()).isEqualTo(1);
        assertThat(next.hasAgentDescription()).isFalse();
    }

    @Test
    void aNewInstanceUidIsInTheNextMessage() {
        played.happens(played.supervisor::opened);
        ByteString uid = ByteString.copyFromUtf8("0123456789abcdef");

        AgentToServer next =
                played.hears(
                                ServerToAgent.newBuilder()
                                        .setAgentIdentification(
                                                AgentIdentification.newBuilder()
                                                        .setNewInstanceUid(uid))
                                        .build())
                        .getFirst();

        assertThat(next.getInstanceUid()).isEqualTo(uid);
        assertThat(next.hasAgentDescription()).isTrue();
    }

    private static RemoteConfigStatuses status(AgentToServer message) {
        return message.getRemoteConfigStatus().getStatus();
    }

    private static String effective(AgentToServer message) {
        return message.getEffectiveConfig()
                .getConfigMap()
                .getConfigMapOrThrow("")
                .getBody()
                .toStringUtf8();
    }
}
