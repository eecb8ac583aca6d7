package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.SchemaException;
import dev.myriarch.lib.http.tls.CaBundle;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Tests the user's database, or creates one on the local PostgreSQL. */
final class DatabaseSetup {
    private static final String MISSING = "pass --create-database or --dsn-file";

    @Option(
            names = "--create-database",
            description = "Creates the role and database myriarch on this machine's PostgreSQL.")
    private boolean create;

    @Mixin private LocalPostgres local = new LocalPostgres();

    @Option(
            names = "--dsn-file",
            paramLabel = "FILE",
            description = "Connection string of an existing, empty database.")
    private @Nullable Path dsnFile;

    boolean isGiven() {
        return create || dsnFile != null;
    }

    boolean hasConflict() {
        return create && dsnFile != null;
    }

    /** Returns the files to write. */
    Map<SetupFile, Secret> run(SetupDialog dialog, SettingsDirectory directory) {
        boolean isLocal =
                dialog.confirm(
                        "Create the database on this machine's PostgreSQL?",
                        create,
                        dsnFile != null,
                        MISSING);
        Secret dsn =
                isLocal
                        ? local.create(directory)
                        : dialog.secret(
                                        "Connection string (postgres://USER:PASSWORD@HOST/DATABASE?sslmode=verify-full)",
                                        "--dsn-file",
                                        dsnFile)
                                .orElseThrow(() -> new StartupException(MISSING));
        Map<SetupFile, Secret> files = files(dsn, directory);
        directory.requireNoConflict(files);
        DatabaseUrl url = parse(dsn);
        try {
            DatabaseProbe.check(url, directory, dialog);
        } catch (DatabaseException e) {
            throw new StartupException(e.getMessage() + "; " + advice(e, isLocal), e);
        } catch (SchemaException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
        dialog.passed("the server can create its tables in " + url);
        return files;
    }

    private static String advice(DatabaseException failure, boolean isLocal) {
        if (!isLocal) {
            return "check the connection string, and PostgreSQL's listen_addresses and pg_hba.conf";
        }
        return failure.rejectsCredentials()
                ? "make \"host myriarch myriarch 127.0.0.1/32 scram-sha-256\" the first host line of pg_hba.conf, reload PostgreSQL and try again"
                : "check that PostgreSQL's listen_addresses includes 127.0.0.1";
    }

    /** Copies the database's CA, because the service cannot read home or temporary directories. */
    static Map<SetupFile, Secret> files(Secret dsn, SettingsDirectory directory) {
        Map<String, String> parameters = parse(dsn).parameters();
        if (parameters.containsKey("sslkey") || parameters.containsKey("sslcert")) {
            throw new StartupException(
                    "init does not install client certificates: use a password, and add sslcert and sslkey afterwards");
        }
        String ca = parameters.getOrDefault("sslrootcert", "system");
        if (ca.equals("system")) {
            return Map.of(SetupFile.DSN, dsn);
        }
        String copy = directory.serverPath(SetupFile.DATABASE_CA);
        Secret changed =
                new Secret(dsn.reveal().replace("sslrootcert=" + ca, "sslrootcert=" + copy));
        if (!copy.equals(parse(changed).parameters().get("sslrootcert"))) {
            throw new StartupException("write sslrootcert=PATH without quotes, spaces or escapes");
        }
        return Map.of(
                SetupFile.DSN,
                changed,
                SetupFile.DATABASE_CA,
                new Secret(CaBundle.read(Path.of(ca)).pem()));
    }

    static DatabaseUrl parse(Secret dsn) {
        try {
            return DatabaseUrl.parse(dsn.reveal());
        } catch (IllegalArgumentException e) {
            throw new StartupException("the connection string " + e.getMessage(), e);
        }
    }
}
