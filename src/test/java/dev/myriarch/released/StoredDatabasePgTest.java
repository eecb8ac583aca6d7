package dev.myriarch.released;

import static dev.myriarch.released.ServerRecording.GATEWAYS;
import static dev.myriarch.released.ServerRecording.STORES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current build opens the database of every release. */
class StoredDatabasePgTest {
    /** Tables to which a running server only adds. */
    private static final Set<String> HISTORY = Set.of("agent_events", "audit_events");

    private final TestDatabase database = TestDatabase.createEmpty();

    @TempDir private Path directory;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void migrationsKeepEveryRowAndValue(Release release) throws Exception {
        List<String> losses = new ArrayList<>();
        for (ServerRecording recording : ServerRecording.all(release)) {
            try (TestDatabase empty = TestDatabase.createEmpty()) {
                losses.addAll(lossesOfMigrations(recording, empty));
            }
        }
        assertThat(AcceptedBreaks.ofData(release).problems(losses)).isEmpty();
    }

    private static List<String> lossesOfMigrations(ServerRecording recording, TestDatabase database)
            throws Exception {
        recording.restore(database, Duration.ZERO);
        Map<String, List<Value>> before = DatabaseDump.rows(database);
        // The compatibility level describes the schema; MigrationsPgTest checks it.
        before.remove("schema_compat");
        for (String table :
                List.of("agents", "agent_events", "audit_events", "enrollment_tokens")) {
            assertThat(before.get(table)).as(table).isNotEmpty();
        }

        new Migrations(database.url(), InstantSource.system()).prepare(true);

        assertThat(new RestoreStatePg(database.database()).read().hold())
                .as("an upgrade is no restore")
                .isEmpty();
        return DatabaseDump.losses(before, DatabaseDump.rows(database));
    }

    @Test
    void comparisonReportsLostRowsColumnsAndValues() throws Exception {
        ServerRecording.of(Release.latest()).restore(database, Duration.ZERO);
        Map<String, List<Value>> before = DatabaseDump.rows(database);
        for (String sql :
                List.of(
                        "DELETE FROM agent_events WHERE id = (SELECT min(id) FROM agent_events)",
                        "ALTER TABLE agents DROP COLUMN created_at CASCADE",
                        "UPDATE enrollment_tokens SET name = 'other'")) {
            database.database().update(sql, Jdbc.Binder.NONE);
        }
        assertThat(DatabaseDump.losses(before, DatabaseDump.rows(database)))
                .containsExactly(
                        "table agent_events: a row is gone",
                        "column agents.created_at: is gone",
                        "column enrollment_tokens.name: a value changed");
    }

    @ParameterizedTest
    @MethodSource("dev.myriarch.released.Release#all")
    void serverContinuesWhereTheReleaseStopped(Release release) throws Exception {
        ServerRecording recording = ServerRecording.of(release);
        recording.restore(database, Duration.ZERO);
        Map<String, List<Value>> history = new TreeMap<>(DatabaseDump.rows(database));
        int rollouts = history.getOrDefault("rollouts", List.of()).size();
        history.keySet().retainAll(HISTORY);
        Map<String, PollingAgent> agents = recording.agents();
        String token = recording.value(ServerRecording.ENROLLMENT_TOKEN).orElseThrow();
        recording.writeServerFiles(directory, database);

        try (ServerProcess server = ServerProcess.start(Build.CURRENT, directory, database)) {
            server.awaitReady();
            assertThat(ids(server.items("/agents")))
                    .containsExactlyInAnyOrderElementsOf(
                            agents.values().stream().map(agent -> agent.id().toString()).toList());
            assertApiTokensKeepTheirState(server, recording);
            RevertsAndDataFlow reverts = new RevertsAndDataFlow(server, agents, token);
            if (release.hasRevertsAndDataFlow()) {
                reverts.assertState();
            }
            if (release.hasRollouts()) {
                assertThat(List.of(GATEWAYS, STORES))
                        .extracting(fleet -> ApiClient.text(server.newestRollout(fleet), "status"))
                        .containsExactly("running", "completed");
                Value done = server.completeRollout(GATEWAYS, agents.values(), token);
                assertThat(done.at("counts").at("succeeded")).isEqualTo(Value.of(3));
            }
            if (release.hasRevertsAndDataFlow()) {
                reverts.finish();
            }
            assertSameBytes(server, recording, agents, token);
            awaitPlanningOfLaterChange(server);
            // The recorded rollouts, and the one of the later change.
            assertThat(server.items("/rollouts")).hasSize(rollouts + 1);
            server.stop();
        }
        assertThat(DatabaseDump.losses(history, DatabaseDump.rows(database)))
                .isSubsetOf(AcceptedBreaks.ofData(release).breaks());
        Path settings = ServerFiles.write(directory, directory + "/", Build.dsn(database));
        CommandRun verified = CommandRun.of("audit", "verify", "--config", settings.toString());
        assertThat(verified.code()).as("%s", verified).isZero();
    }

    private static void assertApiTokensKeepTheirState(
            ServerProcess server, ServerRecording recording) throws IOException {
        Optional<String> operator = recording.value(ServerRecording.OPERATOR_TOKEN);
        // The server recognizes the stored bootstrap token and creates no second one.
        assertThat(server.items("/tokens"))
                .filteredOn(token -> ApiClient.text(token, "role").equals("admin"))
                .singleElement()
                .satisfies(token ->
                        assertThat(Instant.parse(ApiClient.text(token, "createdAt")))
                                .isBefore(recording.dumpedAt()));
        if (operator.isPresent()) {
            assertThat(server.api(operator.get()).status("/agents")).isEqualTo(200);
            assertThat(server.api(operator.get()).status("/tokens")).isEqualTo(403);
            String revoked = recording.value(ServerRecording.REVOKED_TOKEN).orElseThrow();
            assertThat(server.api(revoked).status("/agents")).isEqualTo(401);
        }
    }

    /** A new agent has no stored configuration, so the current build has to render one. */
    private static void assertSameBytes(
            ServerProcess server,
            ServerRecording recording,
            Map<String, PollingAgent> agents,
            String token)
            throws IOException {
        Map<PollingAgent, String> twins = new LinkedHashMap<>();
        for (Map.Entry<String, PollingAgent> agent : agents.entrySet()) {
            String expected = Files.readString(recording.finalConfig(agent.getKey()));
            assertThat(agent.getValue().report(server, token)).as(agent.getKey()).isEmpty();
            assertThat(agent.getValue().config()).isEqualTo(expected);
            PollingAgent twin = agent.getValue().twin(server.now());
            twin.poll(server, token);
            twins.put(twin, expected);
        }
        twins.forEach((twin, expected) -> {
            server.await(
                    "a configuration for a new agent",
                    () -> !twin.config().isEmpty() || twin.poll(server, token));
            assertThat(twin.config()).isEqualTo(expected);
        });
    }

    /**
     * A rollout that the upgrade caused would be planned no later than that of a change made after
     * it, so waiting for the latter replaces a fixed pause.
     */
    private static void awaitPlanningOfLaterChange(ServerProcess server) throws IOException {
        List<String> before = ids(server.items("/rollouts"));
        server.commit("timeout: 2s", "timeout: 9s");
        server.await("a new rollout", () -> !before.containsAll(ids(server.items("/rollouts"))));
    }

    private static List<String> ids(List<Value> items) {
        return items.stream().map(item -> ApiClient.text(item, "id")).toList();
    }
}
