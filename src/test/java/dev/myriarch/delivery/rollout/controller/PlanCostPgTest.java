package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.recovery.RevisionReconciler;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.testing.TestRepository;
import dev.myriarch.testing.WatchedDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the leader reads while nothing changes. */
class PlanCostPgTest {
    private static TestRepository repository(int fleets, String more) {
        TestRepository repository =
                TestRepository.empty().blueprint("b", TestRepository.MINIMAL_CONFIG + more);
        for (int fleet = 0; fleet < fleets; fleet++) {
            repository =
                    repository.object(
                            "Fleet",
                            "f" + fleet,
                            "{blueprint: b, selector: {matchAttributes: {team: t%d}}}"
                                    .formatted(fleet));
        }
        return repository;
    }

    private static void startRollouts(FleetInDatabase server, int fleets) {
        server.activate("r1", repository(fleets, ""));
        for (int fleet = 0; fleet < fleets; fleet++) {
            server.connect(fleet, Map.of("team", "t" + fleet));
            server.applied(fleet);
        }
        server.run();
        server.activate("r2", repository(fleets, "\nextensions: {pprof: {}}\n"));
        server.run();
        assertThat(server.rollouts().live()).hasSize(fleets);
    }

    private static List<String> statementsOfAPlan(int fleets) {
        try (FleetInDatabase server = new FleetInDatabase("")) {
            startRollouts(server, fleets);
            var database = new WatchedDatabase(server.database());
            var revisions =
                    new RevisionReconciler(
                            server.fleetContext(TestRevisions.cache(database, server.clock())),
                            (_, _) -> false,
                            _ -> {});
            assertThat(revisions.record(server.snapshot().current().orElseThrow())).isTrue();
            List<String> statements = new ArrayList<>(database.takeStatements());
            ConfigPlans plans = server.replica(database).configPlans();
            // The first plan of a revision reviews the masking of each live rollout.
            plans.plan();
            database.takeStatements();
            plans.plan();
            statements.addAll(database.takeStatements());
            return statements;
        }
    }

    @Test
    void planTakesTheSameStatementsForOneRolloutAsForSix() {
        assertThat(statementsOfAPlan(6)).isNotEmpty().isEqualTo(statementsOfAPlan(1));
    }

    @Test
    void onlyTheRevisionsThatAnotherReplicaHasWrittenAreReadAgain() {
        try (FleetInDatabase server = new FleetInDatabase("")) {
            startRollouts(server, 2);
            RevisionStore store = TestRevisions.cache(server.database(), server.clock()).store();
            RevisionStore.State before = store.read();

            server.refused(0, "invalid");
            server.run();

            RevisionStore.State after = store.read();
            assertThat(after.of("f0").entries())
                    .isNotEqualTo(before.of("f0").entries())
                    .isEqualTo(store.read("f0").entries());
            assertThat(after.of("f1").entries().getLast())
                    .isSameAs(before.of("f1").entries().getLast());
        }
    }
}
