package dev.myriarch.fleet.dataflow.pg;

import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static dev.myriarch.fleet.dataflow.FlowReports.cumulative;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.RowsRead;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.WatchedDatabase;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportCostPgTest {
    private static final String AGENTS =
            """
            INSERT INTO agents (id, kind, credential, online, created_at, updated_at)
            SELECT gen_random_uuid(), 'collector', 'token', true, now(), now() FROM generate_series(1, 600)
            RETURNING id AS agent_id
            """;

    /** The driver's batches look like one statement to the caller, so PostgreSQL counts. */
    private static final String COUNT_UPDATES =
            """
            CREATE SEQUENCE updates;
            CREATE FUNCTION count_update() RETURNS trigger LANGUAGE plpgsql
              AS $$ BEGIN PERFORM nextval('updates'); RETURN NULL; END $$;
            CREATE TRIGGER count_update AFTER UPDATE ON agent_flows EXECUTE FUNCTION count_update()
            """;

    @Test
    void aBatchTakesTwoStatementsAndReadsOnlyTheRowsOfItsAgents() {
        try (TestDatabase test = TestDatabase.create()) {
            Database database = test.database();
            List<AgentId> agents = database.list(AGENTS, Jdbc.Binder.NONE, FlowStorePg::agent);
            report(database, agents, 30);
            database.update("VACUUM ANALYZE agents, agent_flows", Jdbc.Binder.NONE);
            database.update(COUNT_UPDATES, Jdbc.Binder.NONE);
            List<AgentId> batch = agents.subList(0, 50);
            WatchedDatabase watched = new WatchedDatabase(database);

            report(watched, batch, 60);

            assertThat(watched.takeStatements())
                    .map(sql -> sql.split(" ", 2)[0])
                    .containsExactly("BEGIN", "SELECT", "UPDATE");
            assertThat(
                            database.one(
                                    "SELECT last_value FROM updates WHERE is_called",
                                    Jdbc.Binder.NONE,
                                    row -> row.integer("last_value")))
                    .contains(1);
            // Past the use at which the driver and PostgreSQL keep a plan.
            for (int round = 3; round < 15; round++) {
                int time = 30 * round;
                assertThat(RowsRead.during(database, each -> report(each, batch, time)))
                        .isBetween(3L * batch.size(), 6L * batch.size());
            }
        }
    }

    private static void report(Database database, List<AgentId> agents, int time) {
        new ReportWriterPg(database)
                .write(
                        agents.stream()
                                .map(agent ->
                                        new AgentReport(
                                                agent,
                                                "token",
                                                at(time),
                                                cumulative(0, time, time, 0)))
                                .toList());
    }
}
