package dev.myriarch.platform.audit.pg;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.audit.AuditLog;

/**
 * For what happens in other systems and is seen more than once: drops an event when the log has one
 * with the same action, target and details.
 */
public final class DistinctAuditLogPg implements AuditLog {
    private static final String LOCK =
            "SELECT pg_advisory_xact_lock(hashtextextended('audit of ' || ?, 0))::text AS held";

    private static final String FIND =
            """
            SELECT id FROM audit_events
            WHERE target_type = ? AND left(target_id, 64) = left(?, 64) AND target_id = ?
              AND action = ? AND details = ?::jsonb
            LIMIT 1
            """;

    private final Database database;

    public DistinctAuditLogPg(Database database) {
        this.database = database;
    }

    @Override
    public void record(AuditEvent event) {
        boolean _ =
                database.inTransaction(transaction -> {
                    // A leader that is being replaced may see the same at the same time.
                    var _ =
                            transaction.one(
                                    LOCK,
                                    parameters -> parameters.text(event.targetId()),
                                    _ -> true);
                    boolean isNew = !has(transaction, event);
                    if (isNew) {
                        new AuditLogPg(transaction).record(event);
                    }
                    return isNew;
                });
    }

    private static boolean has(Jdbc jdbc, AuditEvent event) {
        return jdbc.one(
                        FIND,
                        parameters ->
                                parameters
                                        .text(event.targetType())
                                        .text(event.targetId())
                                        .text(event.targetId())
                                        .text(event.action())
                                        .json(StoredText.json(event.details())),
                        _ -> true)
                .isPresent();
    }
}
