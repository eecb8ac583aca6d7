package dev.myriarch.platform.audit.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.ChainCheck;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AuditChainPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00.123456Z");

    private final AuditLogPg log = new AuditLogPg(DATABASE.database());
    private final AuditChainPg chain = new AuditChainPg(DATABASE.database());

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    /** Five entries, a minute apart, at the positions 1 to 5. */
    @BeforeEach
    void fill() {
        execute("TRUNCATE audit_events RESTART IDENTITY");
        execute(
                "UPDATE audit_chain SET head_position = 0, head_hash = '', anchor_position = 0,"
                        + " anchor_hash = ''");
        for (int minute = 0; minute < 5; minute++) {
            add(NOW.plus(Duration.ofMinutes(minute)), "fleet " + minute);
        }
        assertThat(chain.extend(NOW)).isEqualTo(5);
        assertThat(chain.extend(NOW)).isZero();
    }

    private void add(Instant at, String fleet) {
        log.record(
                AuditAction.SELECT_VERSION.event(
                        at,
                        "user:1",
                        fleet,
                        true,
                        new Value.Mapping(
                                Map.of(
                                        "reason", Value.of("it's \u00fcber \"due\""),
                                        "count", Value.of(3),
                                        "share", Value.of(0.1)))));
    }

    private static void execute(String sql) {
        int _ = DATABASE.database().update(sql, Jdbc.Binder.NONE);
    }

    private List<String> findings() {
        return chain.check(Optional.empty()).findings();
    }

    @Test
    void aLogThatNobodyTouchedIsWhole() {
        assertThat(findings()).isEmpty();
        assertThat(chain.check(Optional.empty()).count()).isEqualTo(5);
    }

    @Test
    void aChangedEntryIsNamed() {
        execute("UPDATE audit_events SET actor = 'user:2' WHERE id = 3");

        assertThat(findings())
                .containsExactly(
                        "entry 3 (2026-01-31T12:02:00.123Z, fleet.version.select by user:2) was changed or inserted: its hash does not match");
    }

    @Test
    void missingEntriesAreNamedByTheirNeighbours() {
        execute("DELETE FROM audit_events WHERE id IN (2, 3)");
        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("2 missing: positions 2 to 3, between entry 1 ")
                .contains("and entry 4 ");

        execute("DELETE FROM audit_events WHERE id > 3");
        assertThat(findings()).containsExactly("4 missing at the end: positions 2 to 5");
    }

    /** The leader takes it for a new one, and gives it a place; its time tells. */
    @Test
    void anEntryThatWasSlippedInIsNamed() {
        add(NOW.minus(Duration.ofDays(3)), "forged");
        assertThat(chain.extend(NOW)).isEqualTo(1);

        assertThat(findings())
                .containsExactly(
                        "entry 6 (2026-01-28T12:00:00.123Z, fleet.version.select by user:1) was"
                                + " inserted later than it says: entries before it are from"
                                + " 2026-01-31T12:04:00.123Z");

        execute("UPDATE audit_events SET position = 0, hash = '' WHERE id = 6");
        assertThat(findings()).anyMatch(finding -> finding.contains("entry 6 "));
    }

    /** A restored row is the same but for the transaction that wrote it. */
    @Test
    void aRestoredLogSaysSoBeforeItGoesOn() {
        execute("CREATE TABLE backup AS SELECT * FROM audit_chain");
        execute("DELETE FROM audit_chain");
        execute("INSERT INTO audit_chain SELECT * FROM backup");
        execute("DROP TABLE backup");
        add(NOW.plus(Duration.ofMinutes(6)), "new");

        assertThat(chain.extend(NOW.plus(Duration.ofMinutes(7)))).isEqualTo(2);
        assertThat(chain.extend(NOW)).isZero();

        ChainCheck check = chain.check(Optional.empty());
        assertThat(check.findings()).isEmpty();
        assertThat(check.seams())
                .singleElement()
                .asString()
                .contains("audit.continue by system")
                .endsWith("because a backup of the database was restored");
    }

    @Test
    void aTakeoverByAnotherServerIsMarkedOnce() {
        chain.markTakeover(NOW);
        chain.markTakeover(NOW);
        assertThat(chain.extend(NOW)).isZero();

        execute("UPDATE audit_chain SET timeline = '00000FFF'");
        chain.markTakeover(NOW);
        chain.markTakeover(NOW);

        assertThat(chain.extend(NOW)).isOne();
        assertThat(chain.check(Optional.empty()).seams())
                .singleElement()
                .asString()
                .contains("another database server took over");
    }

    /** Whoever can write everything can also compute hashes; not those that others have noted. */
    @Test
    void aLogThatWasRewrittenDoesNotFitANotedEnd() {
        AuditEntry.Link noted = chain.check(Optional.empty()).end();
        execute("UPDATE audit_events SET actor = 'user:2' WHERE id = 2");
        execute("UPDATE audit_events SET position = NULL, hash = NULL");
        execute("UPDATE audit_chain SET head_position = 0, head_hash = ''");
        assertThat(chain.extend(NOW)).isEqualTo(5);

        assertThat(findings()).isEmpty();
        assertThat(chain.check(Optional.of(noted)).findings())
                .singleElement()
                .asString()
                .startsWith("entry 5 ")
                .contains("another hash than the one that was noted");
        assertThat(chain.check(Optional.of(new AuditEntry.Link(9, "aa"))).findings())
                .containsExactly("the log is shorter than when its end was noted");
    }

    /** Or they would remove what was noted as if for its age, and compute the rest anew. */
    @Test
    void aNotedEndThatWasRemovedFitsNothing() {
        AuditEntry.Link noted = chain.check(Optional.empty()).end();
        RetentionStorePg retention = new RetentionStorePg(DATABASE.database());
        assertThat(retention.delete(RetainedData.AUDIT_EVENTS, NOW.plus(Duration.ofDays(1)), 9))
                .isEqualTo(5);
        assertThat(chain.check(Optional.of(noted)).findings()).isEmpty();

        execute("UPDATE audit_chain SET head_hash = 'ab', anchor_hash = 'ab'");
        assertThat(findings()).isEmpty();
        assertThat(chain.check(Optional.of(noted)).findings())
                .singleElement()
                .asString()
                .contains("another hash at position 5 than the one that was noted");

        execute("UPDATE audit_chain SET head_position = 7, anchor_position = 7");
        assertThat(chain.check(Optional.of(noted)).findings())
                .singleElement()
                .asString()
                .startsWith("nothing to compare with what was noted at position 5");
    }

    /** Ids are given at the beginning of a transaction, and it may end after later ones. */
    @Test
    void anEntryThatIsCommittedLateIsChainedLate() {
        DATABASE.database()
                .inTransaction(slow -> {
                    new AuditLogPg(slow)
                            .record(
                                    AuditAction.LOGIN.event(
                                            NOW, "system", "", true, Value.emptyMapping()));
                    Thread other = Thread.ofVirtual().start(() -> add(NOW, "faster"));
                    join(other);
                    Thread leader =
                            Thread.ofVirtual().start(() -> assertThat(chain.extend(NOW)).isOne());
                    join(leader);
                    return true;
                });

        assertThat(chain.extend(NOW)).isOne();
        assertThat(findings()).isEmpty();
        assertThat(chain.check(Optional.empty()).count()).isEqualTo(7);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void whatIsRemovedForItsAgeLeavesAnAnchor() {
        RetentionStorePg retention = new RetentionStorePg(DATABASE.database());
        Instant before = NOW.plus(Duration.ofMinutes(3)).truncatedTo(ChronoUnit.MILLIS);

        assertThat(retention.delete(RetainedData.AUDIT_EVENTS, before, 2)).isEqualTo(2);
        assertThat(findings()).isEmpty();
        assertThat(retention.delete(RetainedData.AUDIT_EVENTS, before, 2)).isEqualTo(1);
        assertThat(retention.delete(RetainedData.AUDIT_EVENTS, before, 2)).isZero();

        assertThat(findings()).isEmpty();
        assertThat(chain.check(Optional.empty()).count()).isEqualTo(2);
        execute("DELETE FROM audit_events WHERE id = 4");
        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("1 missing: positions 4 to 4, between the beginning and entry 5 ");
    }
}
