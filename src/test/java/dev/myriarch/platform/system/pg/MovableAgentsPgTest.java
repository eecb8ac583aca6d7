package dev.myriarch.platform.system.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.TestDatabase;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class MovableAgentsPgTest {
    private static final String RUNNING_ROLLOUT =
            """
            INSERT INTO rollouts (id, kind, fleet, from_ref, to_ref, status, origin, created_by, policy, created_at, updated_at)
            VALUES (gen_random_uuid(), 'config', 'fleet-1', 'a', 'b', 'running', 'gitops', 'gitops', '{}', now(), now())
            """;

    private final TestDatabase database = TestDatabase.create();
    private final MovableAgentsPg agents = new MovableAgentsPg(database.database());

    @AfterEach
    void close() {
        database.close();
    }

    private void execute(String sql) {
        assertThat(database.database().update(sql, Jdbc.Binder.NONE)).isPositive();
    }

    private List<Integer> movable(String... exceptFleets) {
        return agents.on("a", List.of(exceptFleets)).stream()
                .map(id -> (int) id.getLeastSignificantBits())
                .sorted()
                .toList();
    }

    /** Agent n is in fleet n % 5; 10 is an updater, and 15 is applying a configuration. */
    @Test
    void leavesOutAgentsThatARolloutASoakADownloadOrATapDependsOn() {
        AgentPopulation.fill(database.database(), 15);
        execute("UPDATE agents SET replica = CASE fleet_name WHEN 'fleet-4' THEN 'b' ELSE 'a' END");
        assertThat(movable("fleet-2", "fleet-3")).containsExactly(1, 5, 6, 10, 11);

        execute(RUNNING_ROLLOUT);
        assertThat(movable("fleet-2", "fleet-3")).containsExactly(5, 10);
        execute("UPDATE rollouts SET kind = 'version'");
        assertThat(movable("fleet-2", "fleet-3")).containsExactly(5);
        execute("UPDATE rollouts SET fleet = 'fleet-1/supervisor'");
        assertThat(movable("fleet-2", "fleet-3")).as("a host rollout").containsExactly(5);

        execute("UPDATE rollouts SET status = 'completed'");
        execute(
                """
                INSERT INTO temporary_changes (id, agent_id, fleet, kind, pipeline, before_processors, max_records, one_in,
                  actor, actor_name, base_config_hash, token_hash, created_at, ends_at, state)
                SELECT id, id, '', 'tap', '', false, 1, 1, '', '', '', id, now(), now(), 'active' FROM agents WHERE fleet_name = 'fleet-2'
                """);
        assertThat(movable()).containsExactly(1, 3, 5, 6, 8, 10, 11, 13);
        assertThat(agents.replicasOf(agents.on("b", List.of()))).containsExactly("b");
    }

    @Test
    void leavesOutCollectorsWithoutAFleetWhileAnyRolloutIsUnfinished() {
        AgentPopulation.fill(database.database(), 10);
        execute("UPDATE agents SET replica = CASE fleet_name WHEN 'fleet-0' THEN 'a' ELSE 'b' END");
        execute("UPDATE agents SET fleet_name = NULL");
        assertThat(movable()).containsExactly(5, 10);

        execute(RUNNING_ROLLOUT);

        assertThat(movable()).as("only the updater").containsExactly(10);
        for (String kind : List.of("sdk", "read_only_collector")) {
            execute("UPDATE agents SET kind = '" + kind + "' WHERE kind <> 'updater'");
            assertThat(movable()).as("%s never joins a fleet", kind).containsExactly(5, 10);
        }
    }
}
