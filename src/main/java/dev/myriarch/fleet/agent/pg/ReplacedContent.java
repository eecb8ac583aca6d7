package dev.myriarch.fleet.agent.pg;

import dev.myriarch.lib.db.BatchRow;

/**
 * Deletes what an agent reported before, when it reports something else and no other agent has it.
 * So an agent that tells something new each time fills nothing, whatever the retention is.
 *
 * <p>Another transaction may store the same content at this moment: then it holds the row, or has
 * made a new version of it, and the row stays. One that this transaction stored belongs to an agent
 * that is written together with this one.
 *
 * <p>What a whole fleet reports, such as the components of a release, would have all transactions
 * wait for one row. So common content is not stored again while it is fresh, and left to
 * housekeeping.
 */
final class ReplacedContent {
    /** Content that was stored so often is common. */
    static final int COMMON = 100;

    static final String PUT_EFFECTIVE_CONFIG =
            put(
                    "effective_configs",
                    "body, content_type",
                    "?::bytea, ?::text",
                    "body, content_type");

    /** Given as text, which is parsed only when it is stored. */
    static final String PUT_COMPONENTS =
            put("component_sets", "components", "?::text", "components::jsonb");

    static final String EFFECTIVE_CONFIG = drop("effective_configs", "effective_config_hash");
    static final String COMPONENTS = drop("component_sets", "components_hash");

    private ReplacedContent() {}

    /** Parameters: hash, the values, now. */
    private static String put(String table, String columns, String values, String stored) {
        return """
        INSERT INTO %1$s (hash, %2$s, created_at, used_at)
        SELECT hash, %5$s, at, at FROM (VALUES (?::text, %3$s, ?::timestamptz)) AS given (hash, %2$s, at)
        WHERE NOT EXISTS (SELECT FROM %1$s WHERE hash = given.hash
          AND times_stored >= %4$d AND used_at > given.at - interval '1 minute')
        ON CONFLICT (hash) DO UPDATE SET used_at = EXCLUDED.used_at, times_stored = %1$s.times_stored + 1
        """
                .formatted(table, columns, values, COMMON, stored);
    }

    private static String drop(String table, String column) {
        return """
        WITH last AS MATERIALIZED (
          SELECT agents.id, content.hash, content.xmin AS version
          FROM %4$s JOIN agents USING (id) JOIN %1$s content ON content.hash = agents.%2$s
                 WHERE %5$s
                   AND content.xmin <> pg_current_xact_id()::xid AND content.times_stored < %3$d
            AND NOT EXISTS (SELECT FROM agents other
              WHERE other.%2$s = content.hash AND other.id <> agents.id))
        DELETE FROM %1$s
        WHERE hash IN (
          SELECT content.hash FROM %1$s content
          JOIN last ON last.hash = content.hash AND last.version = content.xmin
          FOR UPDATE OF content SKIP LOCKED)
          RETURNING (SELECT id FROM last WHERE last.hash = %1$s.hash) AS id
        """
                .formatted(table, column, COMMON, BatchRow.table("holder uuid"), AgentSql.HELD);
    }
}
