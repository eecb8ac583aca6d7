package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.delivery.rollout.pg.OldOffersPg;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.ForwardingDatabase;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.Selector;
import dev.myriarch.testing.RowsRead;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No statement loads or locks a whole fleet. */
final class WholeFleetPgTest {
    private static final RolloutView.Surroundings CALM =
            RolloutView.Surroundings.calm(Duration.ZERO);

    private final FleetInDatabase fleet = FleetInDatabase.onNewDatabase("maxConcurrent: 5");
    private final Loads loads = new Loads();
    private final RolloutViewsPg views = new RolloutViewsPg(loads);
    private final RolloutRunner runner = fleet.replica(loads);

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void thePlannerLoadsLittleOfEachAgentAndNothingAfterAnAbort() {
        fill(2100);
        runner.configPlans().plan();
        assertThat(loads.take()).containsExactly(2000, 100);
        runner.tick();
        PolicySnapshot policy =
                Policies.plain(RolloutKind.CONFIG)
                        .waves(
                                Policies.chosen(
                                        "first",
                                        new Selector(
                                                Map.of("labels.team", "team-1"),
                                                List.of(
                                                        new Selector.Condition(
                                                                "site.id",
                                                                Selector.Operator.EXISTS,
                                                                List.of())))))
                        .policy();
        assertThat(views.candidates("f", policy, views.unsettled(fleet.rollout())))
                .hasSize(2100)
                .allSatisfy(each -> {
                    assertThat(each.attributes()).containsOnlyKeys("labels.team", "site.id");
                    assertThat(each.latest().orElseThrow().target().progress().entries()).isEmpty();
                });

        act(fleet.rollout().id(), OperatorAction.ABORT);
        loads.take();
        runner.configPlans().plan();
        assertThat(loads.take()).isEmpty();

        // From here on PostgreSQL takes the next rollout for an empty one.
        execute("ANALYZE rollout_targets");
        execute("UPDATE agents SET assigned_config_hash = repeat('d', 64)");
        runner.configPlans().plan();
        assertThat(fleet.rollout().counts().total()).isEqualTo(2100);
        assertThat(
                        RowsRead.during(
                                fleet.database(), each -> fleet.replica(each).configPlans().plan()))
                .as("a plan that finds nothing")
                .isLessThan(2100 * 12);
        assertThat(
                        RowsRead.during(
                                fleet.database(),
                                each ->
                                        assertThat(
                                                        new RolloutViewsPg(each)
                                                                .withOpenConfigs(
                                                                        "f",
                                                                        policy,
                                                                        Optional.empty()))
                                                .hasSize(2100)))
                .isLessThan(2100 * 12);

        execute("UPDATE agents SET restart_requested_at = '2026-01-01'");
        AgentStorePg agents = new AgentStorePg(fleet.database());
        assertThat(agents.takeOldRestarts(FleetInDatabase.NOW)).hasSize(2000);
        assertThat(agents.takeOldRestarts(FleetInDatabase.NOW)).hasSize(100);
    }

    @Test
    void offersOutsideOfRolloutsAreWrittenInPieces() {
        fill(501);
        runner.configPlans().plan();
        // The concurrency limit does not apply to a missed revert.
        execute(
                "UPDATE rollout_targets SET status = 'skipped', reason = 'offline', from_ref = to_ref");
        runner.tick();
        WatchedDatabase watched = new WatchedDatabase(fleet.database());
        fleet.replica(watched).configPlans().plan();
        assertThat(watched.takeStatements()).filteredOn("BEGIN"::equals).hasSize(2);
        assertThat(views.fleetsWithOpenConfigs()).isEmpty();

        execute("UPDATE agents SET assigned_config_hash = remote_config_hash");
        assertThat(new OldOffersPg(watched).dropConfigs(FleetInDatabase.NOW)).isEqualTo(501);
        assertThat(watched.takeStatements()).filteredOn(sql -> sql.startsWith("UPDATE")).hasSize(2);
    }

    @Test
    void aVersionGoesForthAndBackInPartsAndLeavesItsQueueAlone() {
        fill(1200);
        execute("UPDATE agents SET version = '0.162.0', target_version = '0.163.0'");
        RolloutId id = planVersion(Policies.plain(RolloutKind.VERSION).concurrent(550).policy());
        loads.take();
        runner.tick();
        assertThat(loads.take()).containsExactly(500, 500, 200);
        List<Effect.Update> asked = runner.due(id, 0, fleet.takeUpdates());
        assertThat(asked).hasSize(550);
        for (OperatorAction action : List.of(OperatorAction.ABORT, OperatorAction.ROLLBACK)) {
            assertThat(views.view(id, request(action), CALM).orElseThrow().targets()).hasSize(550);
        }
        assertThat(runner.planning().live("f", RolloutKind.VERSION).orElseThrow().targets())
                .hasSize(550);
        start(id, asked);
        runner.tick();
        assertThat(loads.take()).as("those that were started").containsExactly(500, 50);
        Rollout before = fleet.rollout();
        runner.tick();
        assertThat(fleet.rollout()).as("waiting writes nothing").isEqualTo(before);
        assertThat(loads.take()).isEmpty();

        execute("UPDATE agents SET version = '0.163.0' WHERE host_name <= 'host-000005'");
        runner.tick();
        loads.take();
        fleet.clock().advance(Duration.ofMinutes(4));
        runner.tick();
        assertThat(loads.take()).as("five make room").containsExactly(5, 5);
        assertThat(fleet.takeUpdates()).hasSize(5);

        act(id, OperatorAction.ROLLBACK);
        runner.tick();
        assertThat(loads.take()).containsExactly(500, 50);
        start(id, runner.due(id, 0, fleet.takeUpdates()));
        assertThat(views.shown(id, CALM).orElseThrow().targets()).hasSizeBetween(1, 500);
        runner.tick();
        assertThat(fleet.rollout().counts().inProgress()).isEqualTo(5);
        execute("UPDATE agents SET version = '0.162.0'");
        runner.tick();
        Rollout end = fleet.rollouts().find(id).orElseThrow();
        assertThat(end.state().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(end.counts().of(TargetStatus.ROLLED_BACK)).isEqualTo(550);
    }

    @Test
    void theLimitOfASiteHoldsAcrossPartsAndABlockedQueueIsNotReadAgain() {
        fill(601);
        execute("UPDATE agents SET version = '0.162.0', target_version = '0.163.0'");
        RolloutId id = planVersion(Policies.plain(RolloutKind.VERSION).perSite(2).policy());
        runner.tick();
        List<Effect.Update> updates = fleet.takeUpdates();
        assertThat(updates).as("in 100 sites").hasSize(200);
        start(id, runner.due(id, 0, updates));
        runner.tick();
        runner.tick();
        assertThat(loads.take()).containsExactly(200);
        assertThat(fleet.takeUpdates()).isEmpty();
    }

    @Test
    void aRetryLoadsItsTargetsInPartsAndOnlyOnceWhenTheLeaderIsFaster() {
        RolloutId id = allFailed(2101);
        execute("UPDATE agents SET fleet_name = 'other' WHERE host_name = 'host-000007'");
        WatchedDatabase watched = new WatchedDatabase(loads);
        watched.setBefore(sql -> {
            if (sql.equals("BEGIN")) {
                watched.setBefore(_ -> {});
                execute("UPDATE rollouts SET updated_at = updated_at + interval '1 second'");
            }
        });

        Rollout after =
                fleet.replica(watched)
                        .act(id, request(OperatorAction.RETRY_FAILED), ActionPrecondition.NONE);

        assertThat(loads.take()).containsExactly(500, 500, 500, 500, 101);
        assertThat(watched.takeStatements())
                .filteredOn(sql -> sql.contains("UPDATE rollout_targets"))
                .hasSize(2);
        assertThat(after.state().status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(after.counts().of(TargetStatus.PENDING)).isEqualTo(2100);
        assertThat(after.waves().getFirst().acknowledgedFailures()).isEqualTo(1);
    }

    @Test
    void aRetryChangesNothingWhenOneOfItsTargetsHasMovedOn() {
        RolloutId id = allFailed(2101);
        WatchedDatabase watched = new WatchedDatabase(fleet.database());
        watched.setBefore(sql -> {
            if (sql.equals("BEGIN")) {
                execute(
                        "UPDATE rollout_targets SET status = 'rolled_back' WHERE host_name = 'host-002101'");
            }
        });
        RolloutRunner slow = fleet.replica(watched);

        assertThatThrownBy(() ->
                        slow.act(id, request(OperatorAction.RETRY_FAILED), ActionPrecondition.NONE))
                .hasMessageContaining("while it was being evaluated");

        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(fleet.rollout().counts().of(TargetStatus.FAILED)).isEqualTo(2100);
    }

    @Test
    void aRollbackLoadsOnlyTheFailedTargetsThatDidNotGetBackBefore() {
        RolloutId id = allFailed(10);
        execute(
                """
                UPDATE rollout_targets SET observations = '{"returningSince": "2026-05-01T12:00:00Z"}'
                WHERE host_name <= 'host-000003'
                """);

        act(id, OperatorAction.ROLLBACK);

        assertThat(loads.take()).containsExactly(3);
        assertThat(fleet.rollouts().targets(id)).noneMatch(RollbackRules::isLost);
    }

    private RolloutId allFailed(int agents) {
        fill(agents);
        runner.configPlans().plan();
        execute("UPDATE rollout_targets SET status = 'failed', attempt = 1");
        runner.tick();
        loads.take();
        return fleet.rollout().id();
    }

    private void fill(int agents) {
        fleet.activate("r1", "extensions: {}\n");
        AgentPopulation.fill(fleet.database(), agents);
        FleetInDatabase.letAllLack(fleet.database());
    }

    private RolloutId planVersion(PolicySnapshot policy) {
        return VersionRollouts.plan(runner, views, policy, "webhook");
    }

    private void start(RolloutId id, List<Effect.Update> updates) {
        runner.answered(id, VersionRollouts.started(fleet.clock().instant(), updates));
        loads.take();
    }

    private static EngineEvent.Requested request(OperatorAction action) {
        return new EngineEvent.Requested(
                action, new Person("user:ada", Optional.empty()), "because");
    }

    private void act(RolloutId id, OperatorAction action) {
        Rollout _ = runner.act(id, request(action), ActionPrecondition.NONE);
    }

    private void execute(String sql) {
        fleet.database().update(sql, Jdbc.Binder.NONE);
    }

    /** Notes how many agents each statement brings into memory. */
    private final class Loads extends ForwardingDatabase {
        private final List<Integer> sizes = new ArrayList<>();

        List<Integer> take() {
            List<Integer> taken = List.copyOf(sizes);
            sizes.clear();
            return taken;
        }

        @Override
        protected <T> T run(String sql, Function<Jdbc, T> statement) {
            T result = statement.apply(fleet.database());
            if (sql.contains("AS a_id") && result instanceof List<?> rows && !rows.isEmpty()) {
                sizes.add(rows.size());
            }
            return result;
        }

        @Override
        public <T> T inTransaction(Function<Database, T> body) {
            return fleet.database().inTransaction(body);
        }

        @Override
        public void afterCommit(Runnable effect) {
            fleet.database().afterCommit(effect);
        }

        @Override
        public boolean isExclusive() {
            return false;
        }
    }
}
