package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.ExecutorSteps;
import dev.myriarch.delivery.rollout.engine.TargetStarter;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.RowCountingDatabase;
import dev.myriarch.testing.RowsRead;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The work on a large rollout grows with what has changed, not with its targets. */
final class LargeRolloutPgTest {
    private static final int AGENTS = 2200;
    private static final int AT_ONCE = 1100;

    private final FleetInDatabase fleet =
            FleetInDatabase.onNewDatabase("maxConcurrent: " + AT_ONCE + "\nhealthWait: 1m");

    private final RowCountingDatabase own = new RowCountingDatabase(fleet.database());

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void itGoesForthAndBackInPartsAndReadsOnlyWhoHasChanged() {
        Database database = fleet.database();
        fleet.activate("r1", "extensions: {}\n");
        AgentPopulation.fill(database, AGENTS);
        FleetInDatabase.letAllLack(database);
        WatchedDatabase watched = new WatchedDatabase(own);
        RolloutRunner runner = fleet.replica(watched);
        runner.configPlans().plan();
        runner.tick();
        RolloutId id = fleet.rollout().id();
        assertThat(count(TargetStatus.IN_PROGRESS)).isEqualTo(AT_ONCE);
        assertThat(watched.takeStatements())
                .hasSizeLessThan(100)
                .filteredOn(sql -> sql.startsWith("UPDATE agents"))
                .hasSize(Math.ceilDiv(AT_ONCE, RolloutReconciler.PART));
        runner.tick();

        assertThat(own.rowsRead(runner::tick)).as("nothing has changed").isLessThan(20);
        FleetInDatabase.letApply(database, 5);
        assertThat(own.rowsRead(runner::tick)).as("five have reported").isBetween(5L, 300L);
        assertThat(count(TargetStatus.VERIFYING)).isEqualTo(5);
        fleet.clock().advance(Duration.ofMinutes(1));
        assertThat(own.rowsRead(runner::tick)).as("five make room").isBetween(10L, 500L);
        assertThat(count(TargetStatus.SUCCEEDED)).isEqualTo(5);
        assertThat(count(TargetStatus.IN_PROGRESS)).isEqualTo(AT_ONCE);
        assertThat(
                        RowsRead.during(
                                database,
                                each -> assertThat(new RolloutStorePg(each).live()).hasSize(1)))
                .as("lists and the overview")
                .isLessThan(50);
        assertThat(
                        new RolloutViewsPg(database)
                                .shown(id, RolloutView.Surroundings.calm(Duration.ZERO))
                                .orElseThrow()
                                .targets())
                .hasSizeBetween(1, 500);

        RolloutTarget last =
                fleet.rollouts().targets(id).stream()
                        .filter(TargetStarter::isWaiting)
                        .toList()
                        .getLast();
        EngineEvent batch =
                new EngineEvent.ExecutorNeeded(0, List.of(ExecutorSteps.next(last, false)));
        assertThat(
                        new RolloutViewsPg(database)
                                .view(id, batch, RolloutView.Surroundings.calm(Duration.ZERO))
                                .orElseThrow()
                                .targets())
                .as("a batch for an executor, and those that hold a slot")
                .hasSize(1 + AT_ONCE);

        Rollout before = fleet.rollout();
        fleet.replica().tick();
        assertThat(fleet.rollout()).as("a new leader finds nothing to write").isEqualTo(before);

        ask(id, OperatorAction.PAUSE);
        ask(id, OperatorAction.ROLLBACK);
        runner.tick();
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        FleetInDatabase.letApply(database, AGENTS);
        database.update(
                "UPDATE agents SET remote_config_status = 'applied', remote_config_at = updated_at",
                Jdbc.Binder.NONE);
        runner.tick();
        Rollout end = fleet.rollouts().find(id).orElseThrow();
        assertThat(end.state().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(end.counts().of(TargetStatus.ROLLED_BACK)).isEqualTo(AT_ONCE + 5);
        assertThat(number(database, "SELECT count(*) AS number FROM rollout_news")).isZero();
    }

    @Test
    void aTickOfAVersionRolloutReadsNoMoreRowsInALargerFleet() {
        Map<String, Long> small = rowsOfVersionTicks(fleet, 1040);
        try (FleetInDatabase other = FleetInDatabase.onNewDatabase("")) {
            Map<String, Long> large = rowsOfVersionTicks(other, 2080);

            assertThat(large)
                    .hasSize(6)
                    .allSatisfy((tick, rows) ->
                            assertThat(rows)
                                    .as(tick)
                                    .isLessThan(Objects.requireNonNull(small.get(tick)) + 50)
                                    .isLessThan(300));
        }
    }

    /** Ten hosts may change at a time, and all have an updater. */
    private static Map<String, Long> rowsOfVersionTicks(FleetInDatabase fleet, int hosts) {
        Database database = fleet.database();
        fleet.activate("r1", "extensions: {}\n");
        AgentPopulation.fill(database, 2 * hosts);
        FleetInDatabase.letAllLack(database);
        execute(database, "UPDATE agents SET version = '0.162.0', target_version = '0.163.0'");
        execute(
                database,
                """
                UPDATE agents SET kind = 'updater', fleet_name = NULL, linked_collector = pair.collector
                FROM (SELECT id, lag(id, %d) OVER (ORDER BY host_name) AS collector FROM agents) AS pair
                WHERE agents.id = pair.id AND pair.collector IS NOT NULL
                """
                        .formatted(hosts));
        RowCountingDatabase counting = new RowCountingDatabase(database);
        RolloutRunner runner = fleet.replica(counting);
        RolloutId id =
                VersionRollouts.plan(
                        runner,
                        new RolloutViewsPg(database),
                        Policies.plain(RolloutKind.VERSION).concurrent(10).policy(),
                        "updater");
        execute(database, "ANALYZE");
        runner.tick();
        Map<String, Long> rows = new LinkedHashMap<>();

        List<Effect.Update> asked = new ArrayList<>();
        rows.put(
                "a call is recorded",
                counting.rowsRead(() -> asked.addAll(runner.due(id, 0, fleet.takeUpdates()))));
        rows.put("the executor was asked", counting.rowsRead(runner::tick));
        runner.answered(id, VersionRollouts.started(fleet.clock().instant(), asked));
        rows.put("it has answered", counting.rowsRead(runner::tick));
        assertThat(fleet.rollout().counts().inProgress()).isEqualTo(10);
        fleet.takeUpdates();
        rows.put("nothing has changed", counting.rowsRead(runner::tick));

        execute(
                database,
                """
                UPDATE agents SET packages_at = '2026-05-01T12:00:00Z', package_statuses =
                  '{"error": "", "packages": {"":
                    {"version": "0.162.0", "offeredVersion": "0.163.0", "status": "downloading", "error": ""}}}'
                WHERE linked_collector = '%s'
                """
                        .formatted(asked.getFirst().agent()));
        rows.put("an updater has reported", counting.rowsRead(runner::tick));
        assertThat(fleet.rollouts().targets(id))
                .filteredOn(each ->
                        Value.of("downloading").equals(each.progress().entries().get("phase")))
                .map(RolloutTarget::agent)
                .containsExactly(asked.getFirst().agent());

        execute(database, "UPDATE agents SET version = '0.163.0' WHERE host_name <= 'host-000005'");
        runner.tick();
        fleet.clock().advance(Duration.ofMinutes(4));
        rows.put("five make room", counting.rowsRead(runner::tick));
        assertThat(fleet.takeUpdates()).hasSize(5);

        fleet.clock().advance(Duration.ofMinutes(1));
        assertThat(counting.rowsRead(runner::tick))
                .as("the queue has expired, and one part of it is evaluated again")
                .isBetween(RolloutReconciler.PART / 2L, 8L * RolloutReconciler.PART);
        return rows;
    }

    private static void execute(Database database, String sql) {
        database.update(sql, Jdbc.Binder.NONE);
    }

    private void ask(RolloutId id, OperatorAction action) {
        Rollout _ =
                fleet.replica()
                        .act(
                                id,
                                new EngineEvent.Requested(
                                        action,
                                        new Person("user:ada", Optional.empty()),
                                        "because"),
                                new ActionPrecondition(Optional.empty(), Optional.empty()));
    }

    private int count(TargetStatus status) {
        return fleet.rollout().counts().of(status);
    }

    private static long number(Database database, String sql) {
        return database.one(sql, Jdbc.Binder.NONE, row -> row.bigint("number")).orElseThrow();
    }
}
