package dev.myriarch.app.settings;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.GitopsConfig;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.SecretLocations;
import dev.myriarch.lib.settings.SettingsYaml;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Settings for a start, where everything that is wrong becomes one line. */
public final class ConfigFiles {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final String FOLDER = "dir:";

    private ConfigFiles() {}

    public static Config load(Mode mode, Optional<Path> file) {
        return load(new ConfigLoader(mode, System.getenv()), file);
    }

    /**
     * What a development server takes from elsewhere.
     *
     * @param dsn of the database
     * @param releases folder in place of the network
     * @param installers folder with installer bundles
     */
    public record Sources(
            Optional<String> dsn, Optional<Path> releases, Optional<Path> installers) {}

    /**
     * Settings of a development server; what the user gave wins over the file.
     *
     * @param repository folder or address; it is read whatever the file says
     * @param remote the same when it is an address on a Git server
     */
    public static Config loadDevelopment(
            Optional<Path> file,
            Sources sources,
            Optional<String> repository,
            Optional<String> remote) {
        Map<String, String> variables = new HashMap<>(System.getenv());
        if (file.isEmpty()) {
            // An open page asks all the time, and the terminal has to show what is wrong in a file.
            variables.putIfAbsent("MYRIARCH_SERVER_ACCESS_LOG", "false");
        }
        sources.releases()
                .ifPresent(folder -> {
                    variables.put("MYRIARCH_RELEASES_ENABLED", "true");
                    variables.put("MYRIARCH_RELEASES_FIXTURE_DIR", folder.toString());
                });
        sources.installers()
                .ifPresent(folder ->
                        variables.put("MYRIARCH_DEV_INSTALL_BUNDLE_DIR", folder.toString()));
        sources.dsn()
                .ifPresent(text -> {
                    variables.put("MYRIARCH_DATABASE_DSN", text);
                    variables.put("MYRIARCH_DATABASE_DSN_FILE", "");
                });
        repository.ifPresent(_ -> variables.put("MYRIARCH_GITOPS_ENABLED", "true"));
        remote.ifPresent(address -> variables.put("MYRIARCH_GITOPS_REPO_URL", address));
        return load(new ConfigLoader(Mode.DEVELOPMENT, variables), file);
    }

    private static Config load(ConfigLoader loader, Optional<Path> file) {
        try {
            return file.map(loader::load).orElseGet(loader::load);
        } catch (ConfigException e) {
            throw wrong(file, e);
        }
    }

    /** Where the secrets of a production server are. */
    public static SecretLocations secrets(Optional<Path> file) {
        return new ConfigLoader(Mode.PRODUCTION, System.getenv()).secrets(file);
    }

    /** Logs a warning for each ambiguous value. */
    public static void logWarnings(Optional<Path> file) {
        SettingsYaml.warnings(file.map(SettingsYaml::read).orElse(""))
                .forEach(warning -> LOG.log(Level.WARNING, warning.toString()));
    }

    public static StartupException wrong(Optional<Path> file, ConfigException e) {
        String problems =
                e.problems().stream().map(Problem::toString).collect(Collectors.joining("; "));
        return new StartupException(
                "the settings%s are wrong: %s"
                        .formatted(
                                file.map(path -> " in " + path).orElse(""),
                                TextLogFormatter.oneLine(problems)));
    }

    /** Whether the repository is on a Git server. */
    public static boolean isRemote(GitopsConfig gitops) {
        String url = gitops.repository().url();
        return !url.isEmpty() && !isFolder(url);
    }

    static boolean isFolder(String url) {
        return url.startsWith(FOLDER);
    }

    /** The folder that {@code gitops.repoUrl} names. */
    public static Path repository(GitopsConfig gitops) {
        String url = gitops.repository().url();
        if (!isFolder(url)) {
            throw new StartupException(
                    "gitops.repoUrl %s is not a directory: use dir:<path>, such as a local clone"
                            .formatted(
                                    url.isEmpty()
                                            ? "(empty)"
                                            : url.replaceAll("//[^/@]*@", "//***@")));
        }
        return Path.of(url.substring(FOLDER.length())).resolve(gitops.repository().path());
    }
}
