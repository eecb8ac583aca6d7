package dev.myriarch.delivery.rollout.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.temporary.pg.TemporaryChangeStorePg;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The analysis sees no restart of a tap that started at second 100 and was removed at 200. */
class PlannedRestartsPgTest {
    private static final TestDatabase TEST = TestDatabase.create();
    private static final AgentId AGENT = new AgentId(new UUID(7, 1));

    private final Database database = TEST.database();

    @AfterAll
    static void close() {
        TEST.close();
    }

    @BeforeEach
    void storeTap() {
        TEST.clear(List.of("rollouts", "agents"));
        assertThat(
                        AgentReports.describe(
                                new AgentStorePg(database),
                                AGENT,
                                AgentKind.COLLECTOR,
                                new Description(Map.of(), Map.of(), Map.of(), Map.of(), 0),
                                "token:1",
                                Instant.EPOCH))
                .isTrue();
        update(
                """
                INSERT INTO temporary_changes (id, agent_id, fleet, kind, pipeline, before_processors, max_records, one_in,
                  actor, actor_name, base_config_hash, token_hash, created_at, ends_at, state, outcome, finished_at,
                  removal_started_at, removed_at)
                SELECT id, id, 'edge', 'tap', 'logs', false, 1, 1, 'user:1', 'a', '00', '00', to_timestamp(100),
                  to_timestamp(160), 'ended', 'time', to_timestamp(160), to_timestamp(200), to_timestamp(201) FROM agents
                """);
    }

    @Test
    void bothRestartsAndTheCostOfTheTapAreHiddenButNoLaterCrash() {
        List<FlowSample> seen = seen(0, 105, 205, 300);

        assertThat(starts(seen)).containsExactly(0L, 0L, 0L, 300L);
        assertThat(seen).map(each -> each.figures().cpu()).containsExactly(0.0, 0.0, 205.0, 300.0);
    }

    @Test
    void theRestartOfARolloutThatReachesTheAgentStays() {
        Rollout rollout =
                new Rollout(
                        new RolloutId(new UUID(1, 1)),
                        new Rollout.Change(RolloutKind.CONFIG, "edge", "c0ffee", "decade"),
                        new Rollout.Request(
                                RolloutPurpose.CHANGE,
                                RolloutOrigin.GITOPS,
                                "gitops",
                                "",
                                Instant.EPOCH),
                        Value.emptyMapping(),
                        RolloutNotes.NONE,
                        Rollout.State.created(Instant.EPOCH),
                        List.of(Rollout.Wave.planned("all", false, WaveStatus.PENDING)));
        RolloutTarget target =
                RolloutTarget.planned(
                        AGENT, 0, "host", new RolloutTarget.Refs("", "00"), Instant.EPOCH);
        assertThat(new RolloutStorePg(database).create(rollout, List.of(target))).isTrue();
        TemporaryChangeStorePg changes = new TemporaryChangeStorePg(database);
        update("UPDATE rollouts SET status = 'running'");
        assertThat(changes.isRolloutRunningOn(AGENT)).isFalse();

        update("UPDATE rollout_targets SET status = 'verifying', started_at = to_timestamp(120)");

        assertThat(changes.isRolloutRunningOn(AGENT)).isTrue();
        assertThat(starts(seen(0, 105, 125, 150, 205))).containsExactly(0L, 0L, 125L, 150L, 150L);
    }

    @Test
    void aCommandOfTheServerExplainsOneStartAndARepeatedOfferNone() {
        for (String event :
                List.of(
                        "to_timestamp(400), 'restart_sent', '{}'",
                        "to_timestamp(500), 'config_offered', '{}'",
                        "to_timestamp(600), 'config_offered', '{\"reason\": \"not_running\"}'")) {
            update(
                    "INSERT INTO agent_events (agent_id, severity, text, at, type, details) SELECT id, 'info', '', %s FROM agents"
                            .formatted(event));
        }
        assertThat(
                        starts(
                                seen(0, 402, 420, 502, 602).stream()
                                        .filter(FlowSample::isStartPlanned)
                                        .toList()))
                .containsExactly(402L, 502L);
    }

    private void update(String sql) {
        assertThat(database.update(sql, Jdbc.Binder.NONE)).isEqualTo(1);
    }

    /** One report of each process, whose CPU figure is its start. */
    private List<FlowSample> seen(int... starts) {
        List<FlowSample> samples =
                IntStream.of(starts)
                        .mapToObj(second -> {
                            Instant start = Instant.ofEpochSecond(second);
                            return new FlowSample(
                                    start,
                                    start,
                                    start.plusSeconds(10),
                                    new FlowFigures(Map.of(), 0, second));
                        })
                        .toList();
        return new PlannedRestartsPg(database)
                .hiddenIn(Map.of(AGENT, new AgentFlow(samples, Map.of(), Optional.empty())))
                .values()
                .iterator()
                .next()
                .samples();
    }

    private static List<Long> starts(List<FlowSample> samples) {
        return samples.stream().map(each -> each.processStart().getEpochSecond()).toList();
    }
}
