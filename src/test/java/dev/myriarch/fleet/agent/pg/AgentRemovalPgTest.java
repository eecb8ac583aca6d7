package dev.myriarch.fleet.agent.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.notify.pg.OfflineAgentsPg;
import dev.myriarch.fleet.agent.AgentEventType;
import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.testing.AgentReports;
import dev.myriarch.testing.RowsRead;
import dev.myriarch.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgentRemovalPgTest {
    private static final TestDatabase TEST = TestDatabase.create();
    private static final Database DATABASE = TEST.database();
    private static final AgentStorePg STORE = new AgentStorePg(DATABASE);
    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final Map<String, Duration> RETENTION = Map.of("pods", Duration.ofMinutes(2));

    private Instant now = START;
    private int registered;

    @BeforeEach
    void clear() {
        TEST.clear(List.of("agents", "effective_configs", "rollouts"));
    }

    @AfterAll
    static void drop() {
        TEST.close();
    }

    private AgentId register(AgentKind kind, String fleet, String nameKey) {
        AgentId id = new AgentId(new UUID(1, ++registered));
        Map<String, String> attributes =
                Map.of(nameKey, "pod-" + registered, "k8s.namespace.name", "telemetry");
        AgentReports.describe(
                STORE,
                id,
                kind,
                new Description(Map.of(), attributes, Map.of(), Map.of(), 0),
                "token",
                now);
        connect(id);
        byte[] config = ("id: " + id).getBytes(StandardCharsets.UTF_8);
        AgentReports.effectiveConfig(STORE, id, ConfigHash.of(config), config, "text/yaml", now);
        STORE.addEvent(AgentEventType.REGISTERED.event(id, now, "registered", Map.of()));
        int _ =
                DATABASE.update(
                        "UPDATE agents SET fleet_name = NULLIF(?, '') WHERE id = ?",
                        parameters -> parameters.text(fleet).uuid(id.uuid()));
        return id;
    }

    private AgentId pod() {
        return register(AgentKind.COLLECTOR, "pods", "host.name");
    }

    private void connect(AgentId id) {
        AgentReports.online(STORE, id, "replica", "websocket", "192.0.2.1", now);
    }

    private AgentId stop(AgentId id, DisconnectCause cause) {
        assertThat(AgentReports.offline(STORE, id, "replica", cause, now)).isTrue();
        return id;
    }

    private List<AgentId> removedAfter(int minutes) {
        now = now.plusSeconds(60L * minutes + 1);
        return new AgentRemovalPg(DATABASE, START).removeDue(RETENTION, now);
    }

    @Test
    void onlyOfflineAgentsWithAShortRetentionAreDeleted() {
        pod();
        stop(register(AgentKind.COLLECTOR, "hosts", "k8s.pod.name"), DisconnectCause.AGENT);
        stop(register(AgentKind.READ_ONLY_COLLECTOR, "", "host.name"), DisconnectCause.AGENT);
        AgentId readOnlyPod =
                stop(
                        register(AgentKind.READ_ONLY_COLLECTOR, "", "k8s.pod.name"),
                        DisconnectCause.AGENT);
        AgentId gone = stop(pod(), DisconnectCause.NETWORK);

        assertThat(removedAfter(1)).isEmpty();
        assertThat(removedAfter(1)).containsExactly(gone);
        assertThat(removedAfter(13)).containsExactly(readOnlyPod);
        assertThat(removedAfter(1000)).isEmpty();
    }

    @Test
    void aFleetThatJustWentOfflineIsReadOnce() {
        int agents = 600;
        AgentPopulation.fill(DATABASE, agents);
        for (String sql :
                List.of(
                        "ALTER TABLE agents SET (autovacuum_enabled = FALSE)",
                        "UPDATE agents SET online = TRUE, fleet_name = 'pods'",
                        "ANALYZE agents",
                        "UPDATE agents SET online = FALSE, disconnect_cause = 'replica_stopped'")) {
            int _ = DATABASE.update(sql, Jdbc.Binder.NONE);
        }

        long rows =
                RowsRead.during(
                        DATABASE,
                        each ->
                                assertThat(new AgentRemovalPg(each, now).removeDue(RETENTION, now))
                                        .isEmpty());

        assertThat(rows).isLessThan(5L * agents);
    }

    @Test
    void aCrashLoopOutlastsTheKubeletsBackOff() {
        AgentId looping = stop(pod(), DisconnectCause.NETWORK);
        for (int minutes : List.of(0, 1, 5, 5)) {
            assertThat(removedAfter(minutes)).isEmpty();
            connect(looping);
            stop(looping, DisconnectCause.NETWORK);
        }
        assertThat(removedAfter(10)).containsExactly(looping);
    }

    @Test
    void agentsGetTimeToReconnectAfterAServerOutage() {
        AgentId pod = stop(pod(), DisconnectCause.REPLICA_STOPPED);
        Instant restart = now.plus(Duration.ofHours(1));
        AgentRemovalPg removal = new AgentRemovalPg(DATABASE, restart);

        assertThat(removal.removeDue(RETENTION, restart.plusSeconds(599))).isEmpty();
        assertThat(removal.removeDue(RETENTION, restart.plusSeconds(601))).containsExactly(pod);
    }

    @Test
    void aPodThatDiedWithAChangeStaysUntilItsRolloutHasJudgedIt() {
        AgentId killed = stop(pod(), DisconnectCause.NETWORK);
        AgentId stopped = stop(pod(), DisconnectCause.AGENT);
        execute(
                """
                INSERT INTO rollouts (id, kind, fleet, from_ref, to_ref, status, origin, created_by, policy, created_at, updated_at)
                VALUES (gen_random_uuid(), 'config', 'pods', 'a', 'b', 'running', 'gitops', 'gitops', '{}', now(), now())
                """);
        execute(
                """
                INSERT INTO rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, created_at, updated_at)
                SELECT rollouts.id, agents.id, 0, host_name, 'a', 'b', 'in_progress', now(), now() FROM rollouts, agents
                """);

        assertThat(removedAfter(2)).containsExactly(stopped);
        execute("UPDATE rollout_targets SET status = 'failed'");
        assertThat(removedAfter(0)).containsExactly(killed);
    }

    @Test
    void aDayOfChurnLeavesTheRowsAndTheWorkOfThePagesAsBefore() {
        List<AgentId> alive = Stream.generate(this::pod).limit(30).toList();
        Map<String, Long> before = measure();

        for (int round = 0; round < 10; round++) {
            alive.forEach(pod -> stop(pod, DisconnectCause.AGENT));
            alive = Stream.generate(this::pod).limit(30).toList();
            if (round == 9) {
                assertThat(measure().get("read by pages"))
                        .isGreaterThan(before.get("read by pages"));
            }
            assertThat(removedAfter(144)).hasSize(30);
        }

        assertThat(measure()).isEqualTo(before);
        assertThat(new OfflineAgentsPg(DATABASE).count(now))
                .containsExactly(new OfflineAgentsPg.Fleet("pods", 0, 30));
    }

    /** The rows of every table, and the rows that the agent pages read. */
    private static Map<String, Long> measure() {
        new AgentCountsPg(DATABASE).sumUp();
        execute("VACUUM (ANALYZE)");
        Map<String, Long> counts = new TreeMap<>();
        for (String table :
                DATABASE.list(
                        "SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema()",
                        _ -> {},
                        row -> row.text("tablename"))) {
            counts.put(
                    table,
                    DATABASE.one(
                                    "SELECT count(*) FROM " + table,
                                    _ -> {},
                                    row -> row.bigint("count"))
                            .orElseThrow());
        }
        counts.put(
                "read by pages",
                RowsRead.during(
                        DATABASE,
                        transaction -> {
                            // Else the planner's choice for such small tables decides the count.
                            int _ = transaction.update("SET LOCAL enable_seqscan = off", _ -> {});
                            AgentStorePg store = new AgentStorePg(transaction);
                            assertThat(store.list(AgentQuery.all()).items()).isNotEmpty();
                            assertThat(store.facets(AgentQuery.all()).dimensions()).isNotEmpty();
                            assertThat(store.map(AgentQuery.all(), 2000).cells()).isNotEmpty();
                            assertThat(store.workloads(AgentQuery.all())).hasSize(1);
                            assertThat(store.troubles(20, FleetScope.EVERYTHING)).isEmpty();
                        }));
        return counts;
    }

    private static void execute(String sql) {
        int _ = DATABASE.update(sql, _ -> {});
    }
}
