package dev.myriarch.platform.retention.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.RetentionStore;
import java.time.Instant;
import java.util.List;

/** Removes old rows of all tables that have a period. Thread-safe. */
public final class RetentionStorePg implements RetentionStore {
    private final Jdbc jdbc;

    public RetentionStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public int delete(RetainedData data, Instant before, int limit) {
        return jdbc.update(
                RetentionSql.delete(data), parameters -> parameters.instant(before).integer(limit));
    }

    @Override
    public List<AgentId> deleteOfflineAgents(Instant before, int limit) {
        return jdbc.list(
                RetentionSql.OFFLINE_AGENTS,
                parameters -> parameters.instant(before).integer(limit),
                row -> new AgentId(row.uuid("id")));
    }

    @Override
    public int noteUse(RetainedData data, Instant notedBefore, Instant now, int limit) {
        return jdbc.update(
                RetentionSql.noteUse(data),
                parameters -> parameters.instant(now).instant(notedBefore).integer(limit));
    }
}
