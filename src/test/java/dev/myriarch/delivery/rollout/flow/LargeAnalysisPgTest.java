package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.pg.ReportWriterPg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.RowCountingDatabase;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Within a wave, the leader's work for a finished target does not depend on the fleet's size. */
final class LargeAnalysisPgTest {
    private static final int AT_ONCE = 100;
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    @Test
    void roundsAndTicksReadNoMoreRowsInALargerFleet() {
        // At both sizes, the periodic reread of at most 500 waiting targets has about 390.
        long small = rowsOfOneBatch(790);
        long large = rowsOfOneBatch(1_950);

        assertThat(large).isLessThan(small + small / 5);
    }

    private static long rowsOfOneBatch(int agents) {
        try (FleetInDatabase fleet = FleetInDatabase.onNewDatabase("")) {
            Leader leader = new Leader(fleet, agents);
            leader.runUntilPassed(3 * AT_ONCE);
            fleet.database().update("ANALYZE", Jdbc.Binder.NONE);
            return leader.counting.rowsRead(() -> leader.runUntilPassed(4 * AT_ONCE));
        }
    }

    /** Hosts apply an offer at once. Only those that have the change report. */
    private static final class Leader {
        private final FleetInDatabase fleet;
        private final Database database;
        private final RowCountingDatabase counting;
        private final RolloutRunner runner;
        private final AnalysisRounds rounds;
        private final Map<AgentId, FakeCollector> collectors = new HashMap<>();

        Leader(FleetInDatabase fleet, int agents) {
            this.fleet = fleet;
            database = fleet.database();
            fleet.activate(
                    "r1",
                    TestRepository.empty()
                            .object(
                                    "RolloutPolicy",
                                    "default",
                                    "healthWait: 20s\nmaxConcurrent: " + AT_ONCE)
                            .blueprint("b", TestRepository.MINIMAL_CONFIG)
                            .object(
                                    "Fleet",
                                    "f",
                                    "selector: {}\nblueprint: b\n" + ReportingFleet.ON));
            AgentPopulation.fill(database, agents);
            FleetInDatabase.letAllLack(database);
            counting = new RowCountingDatabase(database);
            runner = fleet.replica(counting);
            rounds = FleetInDatabase.analysis(counting, fleet.clock());
            runner.configPlans().plan();
        }

        void runUntilPassed(int targets) {
            for (int step = 0;
                    fleet.rollout().counts().of(TargetStatus.SUCCEEDED) < targets;
                    step++) {
                assertThat(step).as("%s", fleet.rollout()).isLessThan(200);
                step();
            }
        }

        private void step() {
            fleet.clock().advance(INTERVAL.dividedBy(2));
            Instant now = fleet.clock().instant();
            List<AgentReport> reports = new ArrayList<>();
            collectors.forEach((agent, collector) -> {
                if (!now.isBefore(collector.reportedAt().plus(INTERVAL))) {
                    reports.add(
                            new AgentReport(
                                    agent, "token:1", now, collector.report(Rates.HEALTHY, now)));
                }
            });
            new ReportWriterPg(database).write(reports);
            runner.tick();
            for (Effect.AskCheck round : fleet.takeRounds()) {
                ReportingFleet.run(rounds, round)
                        .ifPresent(result -> runner.answered(round.rollout(), result));
            }
            runner.tick();
            database.list(
                            "SELECT id FROM agents WHERE remote_config_hash <> desired_config_hash",
                            Jdbc.Binder.NONE,
                            row -> new AgentId(row.uuid("id")))
                    .forEach(agent -> collectors.put(agent, new FakeCollector(now)));
            FleetInDatabase.letApply(database, AT_ONCE);
            runner.tick();
        }
    }
}
