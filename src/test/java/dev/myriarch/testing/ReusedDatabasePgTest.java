package dev.myriarch.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.db.Jdbc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReusedDatabasePgTest {
    private static final String CONTENTS = "schema_to_xml('public', true, false, '')";
    private static final String NEXT_ID = "nextval(pg_get_serial_sequence('audit_events', 'id'))";

    @Test
    void theNextTestGetsTheSameSessionWithTheInitialRowsAndSequences() {
        String session;
        String contents;
        try (ReusedDatabase first = ReusedDatabase.acquireNew()) {
            session = select(first, "pg_backend_pid()");
            contents = select(first, CONTENTS);
            execute(first, "DELETE FROM gitops_status");
            execute(first, "UPDATE schema_compat SET min_binary_schema = 999");
            execute(first, "INSERT INTO enrollment_version (version) VALUES (7)");
            assertThat(select(first, CONTENTS)).isNotEqualTo(contents);
            assertThat(select(first, NEXT_ID)).isEqualTo("1");
        }

        try (ReusedDatabase next = ReusedDatabase.acquire()) {
            assertThat(select(next, "pg_backend_pid()")).isEqualTo(session);
            assertThat(select(next, CONTENTS)).isEqualTo(contents);
            assertThat(select(next, NEXT_ID)).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE kv ADD CHECK (false) NOT VALID",
                "ALTER TABLE agents DISABLE TRIGGER USER",
                "ANALYZE agents"
            })
    void aDatabaseWithAnotherSchemaOrStatisticsIsNotReused(String change) {
        String name;
        try (ReusedDatabase first = ReusedDatabase.acquire()) {
            name = select(first, "current_database()");
            execute(first, change);
        }

        try (ReusedDatabase next = ReusedDatabase.acquire()) {
            assertThat(select(next, "current_database()")).isNotEqualTo(name);
        }
    }

    @Test
    void aClosedDatabaseRejectsStatementsAndIsPassedOnOnlyOnce() {
        ReusedDatabase closed = ReusedDatabase.acquire();
        closed.close();
        closed.close();

        assertThatThrownBy(() -> execute(closed, "DELETE FROM kv")).hasMessageContaining("closed");
        try (ReusedDatabase one = ReusedDatabase.acquire();
                ReusedDatabase other = ReusedDatabase.acquire()) {
            assertThat(select(one, "current_database()"))
                    .isNotEqualTo(select(other, "current_database()"));
        }
    }

    @Test
    void closingFailsWhileAConnectionIsInUse() {
        ReusedDatabase leaking = ReusedDatabase.acquire();

        assertThatThrownBy(() ->
                        leaking.database()
                                .inTransaction(_ -> {
                                    leaking.close();
                                    return true;
                                }))
                .hasMessageContaining("not given back");
    }

    private static void execute(ReusedDatabase test, String sql) {
        test.database().update(sql, Jdbc.Binder.NONE);
    }

    private static String select(ReusedDatabase test, String expression) {
        return test.database()
                .one(
                        "SELECT %s::text AS text".formatted(expression),
                        Jdbc.Binder.NONE,
                        row -> row.text("text"))
                .orElseThrow();
    }
}
