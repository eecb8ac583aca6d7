package dev.myriarch.platform.audit.pg;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditChain;
import dev.myriarch.platform.audit.AuditEntry;
import dev.myriarch.platform.audit.ChainCheck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The chain of hashes over {@code audit_events}. An event is written without its place, so that
 * nobody waits for anybody; the leader gives places to what was committed. Thread-safe.
 */
public final class AuditChainPg {
    /** Little enough for a short transaction, and for the memory of any log. */
    static final int PIECE = 1_000;

    private static final String ENDS =
            "SELECT head_position, head_hash, anchor_position, anchor_hash FROM audit_chain";

    /**
     * Whether another transaction than the recorded one wrote the row. {@code xmin} has only the
     * low half of its ID.
     */
    private static final String IS_RESTORED =
            "coalesce(xmin::text::bigint <> (written_by::text::numeric % 4294967296), false)";

    private static final String HEAD_TO_EXTEND =
            "SELECT head_position, head_hash, %s AS restored FROM audit_chain FOR UPDATE"
                    .formatted(IS_RESTORED);

    /** Locking the head is a write, which a server at rest should not make every second. */
    private static final String IS_COMPLETE =
            "SELECT NOT %s AND (SELECT min(id) FROM audit_events WHERE position IS NULL) IS NULL AS complete FROM audit_chain"
                    .formatted(IS_RESTORED);

    private static final String TIMELINE =
            "SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) AS timeline";

    private static final String MOVE_TIMELINE =
            """
            UPDATE audit_chain SET timeline = ?
            FROM (SELECT timeline AS before FROM audit_chain FOR UPDATE) AS old
            WHERE timeline <> ? RETURNING before
            """;

    private static final String UNCHAINED =
            "SELECT "
                    + AuditReaderPg.COLUMNS
                    + " FROM audit_events WHERE position IS NULL ORDER BY id LIMIT ?";

    private static final String LINK =
            "UPDATE audit_events SET position = ?, hash = ? WHERE id = ? AND position IS NULL";

    private static final String MOVE_HEAD =
            """
            UPDATE audit_chain SET head_position = ?, head_hash = ? WHERE head_position = ?
            """;

    private static final String CHAINED =
            "SELECT "
                    + AuditReaderPg.COLUMNS
                    + " FROM audit_events WHERE position > ? ORDER BY position LIMIT ?";

    private final Database database;

    public AuditChainPg(Database database) {
        this.database = database;
    }

    /**
     * @param isRestored whether the row came from a backup
     */
    private record Head(AuditEntry.Link link, boolean isRestored) {}

    /**
     * Chains what is new, a piece of it; returns how much that was. A log that came back from a
     * backup first gets an entry that says so.
     */
    public int extend(Instant now) {
        if (database.one(IS_COMPLETE, Jdbc.Binder.NONE, row -> row.bool("complete"))
                .orElseThrow()) {
            return 0;
        }
        return database.inTransaction(transaction -> {
            Head found =
                    transaction
                            .one(
                                    HEAD_TO_EXTEND,
                                    Jdbc.Binder.NONE,
                                    row -> new Head(head(row), row.bool("restored")))
                            .orElseThrow();
            AuditEntry.Link head = found.link();
            if (found.isRestored()) {
                mark(transaction, now, "a backup of the database was restored");
            }
            List<AuditEntry> entries =
                    transaction.list(
                            UNCHAINED,
                            parameters -> parameters.integer(PIECE),
                            AuditReaderPg::entry);
            List<Jdbc.Binder> links = new ArrayList<>();
            long position = head.position();
            String hash = head.hash();
            for (AuditEntry entry : entries) {
                long next = position + 1;
                String nextHash = AuditChain.hash(hash, next, entry);
                links.add(parameters ->
                        parameters.bigint(next).bytes(bytes(nextHash)).bigint(entry.id()));
                position = next;
                hash = nextHash;
            }
            if (!entries.isEmpty()) {
                write(transaction, links, head.position(), new AuditEntry.Link(position, hash));
            }
            return entries.size();
        });
    }

    /**
     * Marks the place in the log when another database server has taken over since the last call,
     * or this one went back to an earlier moment. Each of that gives PostgreSQL a new timeline.
     *
     * @throws dev.myriarch.lib.db.DatabaseException also where the database is none that has
     *     timelines
     */
    public void markTakeover(Instant now) {
        String timeline =
                database.one(TIMELINE, Jdbc.Binder.NONE, row -> row.text("timeline")).orElseThrow();
        database.inTransaction(transaction -> {
            Optional<String> before =
                    transaction.one(
                            MOVE_TIMELINE,
                            parameters -> parameters.text(timeline).text(timeline),
                            row -> row.text("before"));
            before.filter(known -> !known.isEmpty())
                    .ifPresent(_ ->
                            mark(
                                    transaction,
                                    now,
                                    "another database server took over, or went back to an earlier"
                                            + " moment"));
            return before;
        });
    }

    private static void mark(Jdbc transaction, Instant now, String reason) {
        new AuditLogPg(transaction)
                .record(
                        AuditAction.CONTINUE_LOG.event(
                                now,
                                "system",
                                "",
                                true,
                                new Value.Mapping(Map.of("reason", Value.of(reason)))));
    }

    private static void write(
            Database transaction, List<Jdbc.Binder> links, long from, AuditEntry.Link head) {
        int hits = 0;
        for (int hit : transaction.batch(LINK, links)) {
            hits += hit;
        }
        hits +=
                transaction.update(
                        MOVE_HEAD,
                        parameters ->
                                parameters
                                        .bigint(head.position())
                                        .bytes(bytes(head.hash()))
                                        .bigint(from));
        if (hits != links.size() + 1) {
            throw new IllegalStateException("the audit log was changed concurrently");
        }
    }

    /** The newest entry that has its place; position 0 for none. */
    public AuditEntry.Link head() {
        return database.one(ENDS, Jdbc.Binder.NONE, AuditChainPg::head).orElseThrow();
    }

    /**
     * Looks at every entry, as of one moment.
     *
     * @param noted an end of the chain that an earlier check gave
     */
    public ChainCheck check(Optional<AuditEntry.Link> noted) {
        return database.inTransaction(transaction -> {
            // What the leader adds or removes meanwhile would look like a fault.
            transaction.update(
                    "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY", Jdbc.Binder.NONE);
            ChainCheck check =
                    new ChainCheck(
                            transaction
                                    .one(
                                            ENDS,
                                            Jdbc.Binder.NONE,
                                            row ->
                                                    new ChainCheck.Ends(
                                                            anchor(row), head(row), noted))
                                    .orElseThrow());
            long position = Long.MIN_VALUE;
            List<AuditEntry> piece = chained(transaction, position);
            while (!piece.isEmpty()) {
                piece.forEach(check::add);
                position = piece.getLast().link().orElseThrow().position();
                piece = chained(transaction, position);
            }
            return check;
        });
    }

    private static List<AuditEntry> chained(Jdbc jdbc, long after) {
        return jdbc.list(
                CHAINED,
                parameters -> parameters.bigint(after).integer(PIECE),
                AuditReaderPg::entry);
    }

    private static AuditEntry.Link head(Row row) {
        return new AuditEntry.Link(row.bigint("head_position"), hex(row.bytes("head_hash")));
    }

    private static AuditEntry.Link anchor(Row row) {
        return new AuditEntry.Link(row.bigint("anchor_position"), hex(row.bytes("anchor_hash")));
    }

    private static String hex(byte[] hash) {
        return HexFormat.of().formatHex(hash);
    }

    private static byte[] bytes(String hash) {
        return HexFormat.of().parseHex(hash);
    }
}
