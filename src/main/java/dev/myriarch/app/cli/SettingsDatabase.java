package dev.myriarch.app.cli;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.DatabaseConfig;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.BootstrapSecrets;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.settings.ConfigException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** For commands that work straight in the database of the settings, without a server. */
final class SettingsDatabase {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Settings file; only the database section is read.")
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

    DatabaseUrl url() {
        Optional<Path> file = Optional.ofNullable(config);
        try {
            DatabaseConfig database =
                    new ConfigLoader(Mode.PRODUCTION, System.getenv()).loadDatabase(file);
            return BootstrapSecrets.requiredDatabase(database);
        } catch (ConfigException e) {
            throw ConfigFiles.wrong(file, e);
        }
    }
}
