package dev.myriarch.platform.audit.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.AuditQuery;
import dev.myriarch.testing.RowsRead;
import dev.myriarch.testing.TestDatabase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AuditReaderPgTest {
    /** Every page of an agent, a fleet and a rollout asks this, however long the log is. */
    @Test
    void theHistoryOfOneThingIsFoundByAnIndex() {
        try (TestDatabase test = TestDatabase.create()) {
            insert(test, 20_000);
            int _ = test.database().update("ANALYZE audit_events", Jdbc.Binder.NONE);
            AuditQuery query = about(new AuditQuery.About("agent", "agent 77", Optional.empty()));

            assertThat(new AuditReaderPg(test.database()).list(query, 20, 0)).hasSize(1);
            assertThat(plan(test, query))
                    .anyMatch(
                            line -> line.contains("Index Cond") && line.contains("target_id, 64"));
            assertThat(plan(test, about(new AuditQuery.About("", "", Optional.of(List.of("a"))))))
                    .as("nothing reads the whole log")
                    .noneMatch(line -> line.contains("Seq Scan on audit_events"));
        }
    }

    /** The page of the log asks this each time that somebody opens it. */
    @Test
    void countingEverythingDoesNotReadTheLog() {
        try (TestDatabase test = TestDatabase.create()) {
            AuditQuery everything = about(new AuditQuery.About("", "", Optional.empty()));
            AuditReaderPg reader = new AuditReaderPg(test.database());
            assertThat(reader.count(everything)).isZero();
            long few = rowsRead(test, everything, 300);
            assertThat(reader.count(everything)).isEqualTo(300);
            assertThat(rowsRead(test, everything, 1200)).isEqualTo(few).isLessThan(10);
            assertThat(reader.count(everything)).isEqualTo(1500);

            insert(test, 7);
            assertThat(reader.count(everything)).as("some have no place yet").isEqualTo(1507);
            assertThat(reader.count(about(new AuditQuery.About("agent", "", Optional.empty()))))
                    .isEqualTo(1507);
        }
    }

    /** After so many more events, each of which has its place. */
    private static long rowsRead(TestDatabase test, AuditQuery query, int more) {
        insert(test, more);
        AuditChainPg chain = new AuditChainPg(test.database());
        while (chain.extend(Instant.now()) > 0) {
            // Piece by piece.
        }
        int _ = test.database().update("VACUUM (ANALYZE) audit_events", Jdbc.Binder.NONE);
        AuditReaderPg.Count count = AuditReaderPg.Count.of(query);
        return RowsRead.by(test.database(), count.sql(), count.binder());
    }

    private static void insert(TestDatabase test, int events) {
        assertThat(
                        test.database()
                                .update(
                                        """
                                        INSERT INTO audit_events
                                          (at, actor, action, target_type, target_id, result)
                                        SELECT now(), 'system', 'agent.restart', 'agent',
                                          'agent ' || number, 'success'
                                        FROM generate_series(1, ?) AS number
                                        """,
                                        parameters -> parameters.integer(events)))
                .isEqualTo(events);
    }

    private static AuditQuery about(AuditQuery.About about) {
        return new AuditQuery(
                "",
                "",
                about,
                Optional.empty(),
                new AuditQuery.Between(Optional.empty(), Optional.empty()),
                AuditQuery.Ids.ALL);
    }

    private static List<String> plan(TestDatabase test, AuditQuery query) {
        AuditCondition filter = AuditCondition.of(query);
        return test.database()
                .list(
                        "EXPLAIN SELECT count(*) FROM audit_events WHERE " + filter.sql(),
                        filter.binder(),
                        row -> row.text("QUERY PLAN"));
    }
}
