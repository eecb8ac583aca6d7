package dev.myriarch.app.setup;

import dev.myriarch.app.server.ProductionServer;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import java.time.InstantSource;

/** Tests that a new server can use a database, without changing it. */
final class DatabaseProbe {
    private static final int MIN_VERSION = 15;
    private static final String PROPERTIES =
            """
            SELECT current_setting('server_version_num')::int / 10000 AS version,
                   current_setting('server_encoding') AS encoding,
                   current_setting('transaction_read_only')::boolean AS read_only,
                   coalesce(has_schema_privilege(current_schema(), 'CREATE'), false) AS may_create
            """;

    private record Facts(int version, String encoding, boolean isReadOnly, boolean mayCreate) {}

    private DatabaseProbe() {}

    static void check(DatabaseUrl url, SettingsDirectory directory, SetupDialog dialog) {
        ProductionServer.requireSessions(url);
        Facts facts = facts(url);
        requireVersion(facts.version());
        if (facts.isReadOnly()) {
            throw new StartupException(url + " is read-only: connect to the primary");
        }
        if (!facts.mayCreate()) {
            throw new StartupException(
                    "the role may not create tables: make it the database's owner, or grant it CREATE on the schema");
        }
        if (!facts.encoding().equals("UTF8")) {
            dialog.warn(
                    "the database's encoding is %s, but the server is tested only with UTF8"
                            .formatted(facts.encoding()));
        }
        // Reject another server's database: new secrets would replace that server's API token, and
        // would not match its key for host secrets.
        if (new Migrations(url, InstantSource.system()).state().version() > 0
                && !directory.has(SetupFile.HOST_SECRETS_KEY)) {
            throw new StartupException(
                    "%s has the tables of another server: copy that server's settings and secrets instead; see docs/reference/myriarchd.md#run-init-again"
                            .formatted(url));
        }
    }

    static void requireVersion(int version) {
        if (version < MIN_VERSION) {
            throw new StartupException(
                    "PostgreSQL %d is too old: use %d or newer".formatted(version, MIN_VERSION));
        }
    }

    private static Facts facts(DatabaseUrl url) {
        try (PooledDatabase database = new PooledDatabase(url, PoolOptions.DEFAULT)) {
            return database.one(
                            PROPERTIES,
                            Jdbc.Binder.NONE,
                            row ->
                                    new Facts(
                                            row.integer("version"),
                                            row.text("encoding"),
                                            row.bool("read_only"),
                                            row.bool("may_create")))
                    .orElseThrow();
        }
    }
}
