package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the agent's row keeps of events that end before the engine reads it. */
class AgentHistoryPgTest {
    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final AgentStorePg AGENTS = new AgentStorePg(DATABASE.database());

    private final AgentId id = new AgentId(UUID.randomUUID());

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @BeforeEach
    void connect() {
        Description description = new Description(Map.of(), Map.of(), Map.of(), Map.of(), 0);
        AgentReports.describe(AGENTS, id, AgentKind.COLLECTOR, description, "token", START);
        AgentReports.online(AGENTS, id, "replica", "websocket", "127.0.0.1", START);
        report(1, healthy("first", "first"));
    }

    private static AgentWrite healthy(String startTime, String extensionsTime) {
        return new AgentWrite.Health(
                true,
                Json.read(
                        """
                        {"healthy": true, "startTime": "%s", "components": {"extensions": {"statusTime": "%s"}}}
                        """
                                .formatted(startTime, extensionsTime)));
    }

    private static AgentWrite unhealthy(String status, String error) {
        return new AgentWrite.Health(
                false, Value.ofTexts(Map.of("status", status, "lastError", error)));
    }

    private void report(int second, AgentWrite... reports) {
        assertThat(AGENTS.write(id, List.of(reports), START.plusSeconds(second))).isTrue();
    }

    private void gap(int from, int to) {
        AgentReports.offline(
                AGENTS, id, "replica", DisconnectCause.NETWORK, START.plusSeconds(from));
        AgentReports.online(AGENTS, id, "replica", "websocket", "127.0.0.1", START.plusSeconds(to));
    }

    private AgentView.History history() {
        PolicySnapshot policy = PolicySnapshot.builtIn(RolloutKind.CONFIG, "UTC");
        return DATABASE.database()
                .list(
                        "SELECT " + AgentViewRow.COLUMNS + " FROM agents a WHERE a.id = ?",
                        parameters -> AgentViewRow.bind(parameters, policy).uuid(id.uuid()),
                        row ->
                                AgentViewRow.read(RolloutKind.CONFIG, row, Optional.empty())
                                        .orElseThrow())
                .getFirst()
                .history();
    }

    @Test
    void keepsAFaultThatEndsInTheSameWrite() {
        report(5, unhealthy("StatusRecoverableError", "queue is full"), healthy("later", "first"));
        report(9, healthy("still later", "first"));

        assertThat(history().fault())
                .contains(new AgentView.Fault("queue is full", START.plusSeconds(5)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "StatusStarting", "StatusStopping", "StatusStopped"})
    void aStartOrAStopIsNoFault(String status) {
        report(5, unhealthy(status, ""), unhealthy("", "Supervisor is shutdown"));

        assertThat(history()).isEqualTo(AgentView.History.NONE);
    }

    @Test
    void keepsAGapOfMoreThanThirtySeconds() {
        gap(10, 40);
        assertThat(history()).isEqualTo(AgentView.History.NONE);

        gap(50, 81);
        gap(90, 91);

        assertThat(history().longGapEndedAt()).contains(START.plusSeconds(81));
    }

    @Test
    void keepsAReconnectWithAnotherProcess() {
        gap(10, 12);
        report(13, healthy("second", "second"));
        report(20, healthy("third", "third"));

        assertThat(history().processChangedAt()).contains(START.plusSeconds(13));
    }

    @Test
    void aSupervisorThatStoppedComesBackWithAnotherProcess() {
        report(9, unhealthy("", "Supervisor is shutdown"));
        gap(10, 12);
        report(12, unhealthy("", ""));

        assertThat(history().processChangedAt()).contains(START.plusSeconds(12));
    }

    private static AgentWrite pods(int ready, int desired) {
        return new AgentWrite.Health(
                ready == desired, Value.ofTexts(Map.of("status", ready + "/" + desired)));
    }

    @Test
    void keepsWhenAWorkloadLastGainedAReadyPod() {
        report(2, pods(2, 2));
        report(5, pods(3, 2), pods(2, 2));
        assertThat(history().processChangedAt()).contains(START.plusSeconds(5));

        report(7, pods(1, 2), pods(2, 2), pods(1, 2));
        assertThat(history().processChangedAt()).contains(START.plusSeconds(7));

        gap(10, 12);
        report(13, pods(2, 2));
        assertThat(history().processChangedAt()).contains(START.plusSeconds(13));
    }

    @Test
    void scalingDownAndARestartOfTheBridgeAreNoNewPod() {
        report(2, pods(3, 3));
        report(5, pods(3, 2), pods(2, 2));
        report(7, pods(2, 3));
        gap(10, 12);
        report(13, pods(2, 2));

        assertThat(history().processChangedAt()).isEmpty();
    }

    @Test
    void aNewerStatusOfAComponentIsNoOtherProcess() {
        gap(10, 12);
        report(13, healthy("later", "first"));

        assertThat(history()).isEqualTo(AgentView.History.NONE);
    }
}
