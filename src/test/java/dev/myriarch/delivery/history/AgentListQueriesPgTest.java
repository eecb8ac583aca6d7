package dev.myriarch.delivery.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.controller.StoppedAgents;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.assignment.TestRevisions;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import dev.myriarch.testing.TestRepository;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The statements for a page of agents do not grow with the rollouts that those wait in. */
final class AgentListQueriesPgTest {
    private static final int FLEETS = 12;

    private final FleetInDatabase fleet = new FleetInDatabase("");
    private final WatchedDatabase watched = new WatchedDatabase(fleet.database());
    private final AgentStorePg agents = new AgentStorePg(watched);
    private final RevisionCache revisions = TestRevisions.cache(watched, fleet.clock());
    private final List<Agent> page = new ArrayList<>();

    @BeforeEach
    void changeEveryFleet() {
        commit("r1", "");
        for (int number = 0; number < FLEETS; number++) {
            fleet.connect(number, Map.of("site", "s" + number));
            fleet.applied(number);
        }
        fleet.run();
        commit("r2", "extensions: {pprof: {}}\n");
        fleet.run();
        assertThat(fleet.rollouts().live()).hasSize(FLEETS);
        assertThat(new RecordedHistories(fleet).record()).hasSize(FLEETS);
        for (int number = 0; number < FLEETS; number++) {
            page.add(agents.find(FleetInDatabase.id(number)).orElseThrow());
        }
        // As the events of other rollouts do.
        watched.setBefore(_ -> revisions.invalidate());
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void oneStatementShowsThatNoRolloutIsStopped() {
        var stopped =
                new StoppedAgents(
                        fleet.snapshot(),
                        new RolloutStorePg(watched),
                        new StoppedChanges(agents, revisions));

        assertThat(statements(() -> assertThat(stopped.among(page)).isEmpty())).isOne();
    }

    @Test
    void theRevisionsOfAllAgentsTakeAsManyStatementsAsThatOfOne() {
        var reader =
                new HistoryReader(
                        fleet.snapshot(),
                        new HistoryStorePg(watched),
                        new CommitHistoryPg(watched),
                        revisions,
                        new FleetRenderer(agents, revisions));
        HistoryReader.View view = reader.read();
        Runnable all = () -> assertThat(reader.ofAgents(view, page)).hasSize(FLEETS);
        Runnable one = () -> assertThat(reader.ofAgents(view, page.subList(0, 1))).hasSize(1);
        all.run();

        assertThat(statements(all)).isEqualTo(statements(one));
    }

    private int statements(Runnable work) {
        var _ = watched.takeStatements();
        work.run();
        return watched.takeStatements().size();
    }

    private void commit(String revision, String more) {
        TestRepository repository =
                TestRepository.empty()
                        .object(
                                "RolloutPolicy",
                                "default",
                                "waves: [{name: all, percent: 100, requireApproval: true}]")
                        .blueprint("b", TestRepository.MINIMAL_CONFIG + more);
        for (int number = 0; number < FLEETS; number++) {
            repository =
                    repository.object(
                            "Fleet",
                            "f" + number,
                            "selector: {matchAttributes: {site: s%d}}\nblueprint: b"
                                    .formatted(number));
        }
        fleet.clock().advance(Duration.ofMinutes(1));
        fleet.activate(revision, repository);
    }
}
