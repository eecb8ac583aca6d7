package dev.myriarch.app.cli;

import dev.myriarch.app.hold.PositionFile;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.DatabaseConfig;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.BootstrapSecrets;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.app.setup.SettingsDirectory;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.db.SchemaDecision;
import dev.myriarch.lib.db.SchemaState;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.SecretFile;
import dev.myriarch.platform.hold.DatabasePosition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** For commands that work straight in the database of the settings, without a server. */
final class SettingsDatabase {
    /** Where the package and the Helm chart put the settings. */
    private static final List<Path> INSTALLED =
            List.of(
                    Path.of("/etc/myriarch/myriarch.yaml"),
                    Path.of("/etc/myriarch/config/myriarch.yaml"));

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description =
                    "Settings file; only the database section is read. Without it and without a database in the environment: that of the package or Helm chart.")
    private @Nullable Path config;

    /** Opens it for one call. */
    <T> T use(Function<PooledDatabase, T> work) {
        try (PooledDatabase database = new PooledDatabase(url(), PoolOptions.DEFAULT)) {
            return work.apply(database);
        } catch (DatabaseException e) {
            throw new StartupException(
                    "database error: %s; if the database is new, first run: myriarchd migrate"
                            .formatted(TextLogFormatter.oneLine(String.valueOf(e.getMessage()))),
                    e);
        }
    }

    /** Does not migrate, because the backup may be meant for a rollback to an earlier release. */
    void requireCurrentSchema() {
        Migrations migrations = new Migrations(url(), InstantSource.system());
        SchemaState state = migrations.state();
        if (state.version() == 0) {
            throw new StartupException(
                    "the database is empty; restore the backup first, or check database.dsn");
        }
        SchemaDecision decision = SchemaDecision.decide(state, migrations.level(), true);
        if (!(decision instanceof SchemaDecision.Start
                || decision instanceof SchemaDecision.StartOnNewer)) {
            throw new StartupException(
                    "the database has the schema of another release; first run: myriarchd migrate"
                            + option());
        }
    }

    /** The option to repeat in a command that is printed, with a leading space; or empty. */
    String option() {
        if (config == null) {
            return "";
        }
        String path = config.toString();
        return " -c " + (path.matches("[\\w./-]+") ? path : "'" + path.replace("'", "'\\''") + "'");
    }

    DatabaseUrl url() {
        Optional<Path> file = Optional.ofNullable(config);
        try {
            ConfigLoader loader = new ConfigLoader(Mode.PRODUCTION, System.getenv());
            DatabaseConfig database = loader.loadDatabase(file);
            if (file.isEmpty() && database.dsn().isEmpty() && database.dsnFile().isEmpty()) {
                file = installed();
                database = loader.loadDatabase(file);
            }
            return BootstrapSecrets.requiredDatabase(
                    file.isPresent() ? withStoredDsn(database, file.get()) : database);
        } catch (ConfigException e) {
            throw ConfigFiles.wrong(file, e);
        }
    }

    /** The last position of the database that the replica with these settings saw. */
    Optional<DatabasePosition> seenPosition() {
        Optional<Path> file = Optional.ofNullable(config).or(SettingsDatabase::installed);
        try {
            return new ConfigLoader(Mode.PRODUCTION, System.getenv())
                    .loadArtifactsDir(file)
                    .flatMap(directory -> new PositionFile(directory).read());
        } catch (ConfigException e) {
            throw ConfigFiles.wrong(file, e);
        }
    }

    static Optional<Path> installed() {
        return INSTALLED.stream().filter(Files::exists).findFirst();
    }

    /**
     * Prefers the DSN file in the settings directory to systemd's copy of it. The copy exists only
     * while the service runs, and still names the old database after the file was changed for a
     * restore.
     */
    private static DatabaseConfig withStoredDsn(DatabaseConfig database, Path settings) {
        SettingsDirectory directory = SettingsDirectory.of(settings);
        Optional<SecretFile> dsnFile =
                database.dsnFile()
                        .map(named ->
                                new SecretFile(
                                        named.setting(),
                                        Path.of(
                                                directory.withStoredPaths(
                                                        named.file().toString()))))
                        .filter(stored -> Files.exists(stored.file()))
                        .or(database::dsnFile);
        return new DatabaseConfig(
                database.dsn(),
                dsnFile,
                database.maxConns(),
                database.acquireTimeout(),
                database.statementTimeout(),
                database.migrateOnStart());
    }
}
