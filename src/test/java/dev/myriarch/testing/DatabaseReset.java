package dev.myriarch.testing;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;

/**
 * Restores the rows and sequences of a database. It uses DELETE, because TRUNCATE creates a file
 * for each table and index and invalidates the plans of every session. Thread-safe.
 */
public final class DatabaseReset implements AutoCloseable {
    /** Nothing vacuums the deleted rows, so a database above this size slows later tests down. */
    private static final long MAX_TABLE_BYTES = 4 << 20;

    private static final String TABLES =
            """
            SELECT oid::regclass::text AS name FROM pg_class
            WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
            """;

    private static final String RESTORE_SEQUENCES =
            """
            SELECT string_agg(format('PERFORM setval(%L, %s, %L);',
              sequencename, coalesce(last_value, start_value), last_value IS NOT NULL), '') AS text
            FROM pg_sequences
            """;

    /** DDL changes xmin, and ANALYZE changes reltuples. Lower OIDs are PostgreSQL's own. */
    private static final String CATALOG_VERSION =
            """
            SELECT md5(string_agg(version, ',' ORDER BY version)) AS text FROM (
              SELECT xmin::text || ':' || reltuples FROM pg_class WHERE oid >= 16384
              UNION ALL SELECT xmin::text FROM pg_attribute WHERE attrelid >= 16384
              UNION ALL SELECT xmin::text FROM pg_attrdef
              UNION ALL SELECT xmin::text FROM pg_constraint WHERE oid >= 16384
              UNION ALL SELECT xmin::text FROM pg_proc WHERE oid >= 16384
              UNION ALL SELECT xmin::text FROM pg_trigger) AS entries (version)
            """;

    private static final String TABLE_BYTES =
            "SELECT sum(pg_relation_size(name))::text AS text FROM (%s) AS tables"
                    .formatted(TABLES);

    /** Not the pool of the test: a session loses its plans when its replication role changes. */
    private final PooledDatabase database;

    private final String catalogVersion;
    private final String script;

    private DatabaseReset(PooledDatabase database, String catalogVersion, String script) {
        this.database = database;
        this.catalogVersion = catalogVersion;
        this.script = script;
    }

    /** Records the current contents as those to restore. */
    public static DatabaseReset capture(DatabaseUrl url) {
        var database = new PooledDatabase(url, PoolOptions.DEFAULT);
        // The role turns triggers and foreign keys off, so the order of tables does not matter.
        var script = new StringBuilder("DO $$ BEGIN SET LOCAL session_replication_role = replica;");
        for (String table : database.list(TABLES, Jdbc.Binder.NONE, row -> row.text("name"))) {
            script.append(text(database, restoreRowsQuery(table)));
        }
        script.append(text(database, RESTORE_SEQUENCES)).append("END $$");
        return new DatabaseReset(database, text(database, CATALOG_VERSION), script.toString());
    }

    /** False if the schema or the statistics have changed, or the tables have grown large. */
    boolean isPossible() {
        return text(database, CATALOG_VERSION).equals(catalogVersion)
                && Long.parseLong(text(database, TABLE_BYTES)) <= MAX_TABLE_BYTES;
    }

    public void run() {
        database.update(script, Jdbc.Binder.NONE);
    }

    @Override
    public void close() {
        database.close();
    }

    private static String restoreRowsQuery(String table) {
        return """
        SELECT 'DELETE FROM %1$s;' || coalesce('INSERT INTO %1$s SELECT * FROM unnest('
          || quote_literal(array_agg(t)) || '::%1$s[]);', '') AS text
        FROM %1$s t
        """
                .formatted(table);
    }

    private static String text(Database database, String sql) {
        return database.one(sql, Jdbc.Binder.NONE, row -> row.text("text")).orElseThrow();
    }
}
