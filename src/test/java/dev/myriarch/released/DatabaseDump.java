package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.TestDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a database as plain SQL that JDBC can restore, and compares the rows of two states. */
final class DatabaseDump {
    /** Commands of psql, comments, and session settings, which differ between versions. */
    private static final String OMITTED =
            "\\\\(un)?restrict .*|--( (Name:|Data for|Dumped|PostgreSQL).*)?|SET \\w+ = .*;"
                    + "|SELECT pg_catalog\\.set_config.*";

    private DatabaseDump() {}

    static String dump(TestDatabase database) {
        List<String> command =
                List.of(
                        "pg_dump",
                        "--no-owner",
                        "--no-privileges",
                        "--column-inserts",
                        "--encoding=UTF8",
                        Build.dsn(database));
        try (ProcessUnderTest dump = ProcessUnderTest.start(command, Path.of("."), Map.of())) {
            assertThat(dump.awaitEnd(Build.TIMEOUT)).as("%s", dump.errors()).isZero();
            return dump.output().stream()
                    .filter(line -> !line.matches(OMITTED))
                    .collect(
                            Collectors.joining(
                                    "\n",
                                    "-- Test data: every key and token in it is a test key.\n",
                                    "\n"))
                    .replaceAll(";\n{3,}", ";\n\n");
        }
    }

    static void restore(String dump, TestDatabase database) throws SQLException {
        DatabaseUrl url = database.url();
        String address = "jdbc:postgresql://%s/%s".formatted(url.hosts(), url.database());
        try (Connection connection =
                        DriverManager.getConnection(address, url.user(), url.password().reveal());
                Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            // A dump creates functions before the tables that they read.
            statement.execute("SET check_function_bodies = false");
            statement.execute(dump);
        }
    }

    /**
     * Makes a loaded dump look like the database that the release itself wrote, as in an upgrade.
     */
    static void hideRestore(TestDatabase database) {
        database.database()
                .update(
                        """
                        DO $$ BEGIN
                          IF to_regclass('audit_chain') IS NOT NULL THEN
                            UPDATE audit_chain SET timeline = timeline;
                          END IF;
                          IF to_regclass('restore_state') IS NOT NULL THEN
                            UPDATE restore_state SET ticks = ticks, server_hosts = '', timeline = 0;
                          END IF;
                        END $$
                        """,
                        Jdbc.Binder.NONE);
    }

    /** Every row of every table, by the name of the table. */
    static Map<String, List<Value>> rows(TestDatabase database) {
        Map<String, List<Value>> rows = new TreeMap<>();
        Jdbc jdbc = database.database();
        for (String table :
                jdbc.list(
                        "SELECT tablename FROM pg_tables WHERE schemaname = 'public'",
                        Jdbc.Binder.NONE,
                        row -> row.text("tablename"))) {
            rows.put(
                    table,
                    jdbc.list(
                            "SELECT to_jsonb(t)::text AS content FROM \"%s\" t".formatted(table),
                            Jdbc.Binder.NONE,
                            row -> Json.read(row.text("content"))));
        }
        return rows;
    }

    /**
     * One line for each table, row or column value of {@code before} that {@code after} lacks. A
     * row is compared with the remaining row that differs from it least; new columns do not count.
     */
    static List<String> losses(Map<String, List<Value>> before, Map<String, List<Value>> after) {
        List<String> losses = new ArrayList<>();
        before.forEach((table, rows) -> {
            List<Value> remaining = new ArrayList<>(after.getOrDefault(table, List.of()));
            List<Value> changed = new ArrayList<>();
            for (Value row : rows) {
                Value same =
                        remaining.stream()
                                .filter(other -> differences(row, other).isEmpty())
                                .findFirst()
                                .orElse(null);
                if (same == null) {
                    changed.add(row);
                } else {
                    remaining.remove(same);
                }
            }
            changed.forEach(row -> losses.addAll(describe(table, row, remaining)));
        });
        return losses.stream().distinct().toList();
    }

    private static List<String> describe(String table, Value row, List<Value> remaining) {
        Value nearest =
                remaining.stream()
                        .min(Comparator.comparingInt(other -> differences(row, other).size()))
                        .orElse(null);
        if (nearest == null) {
            return List.of("table %s: a row is gone".formatted(table));
        }
        remaining.remove(nearest);
        return differences(row, nearest).stream()
                .map(column ->
                        "column %s.%s: %s"
                                .formatted(
                                        table,
                                        column,
                                        nearest.entriesOrEmpty().containsKey(column)
                                                ? "a value changed"
                                                : "is gone"))
                .toList();
    }

    private static List<String> differences(Value row, Value other) {
        return row.entriesOrEmpty().keySet().stream()
                .filter(column -> !row.at(column).equals(other.at(column)))
                .toList();
    }
}
