package dev.myriarch.app.setup;

import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.BootstrapSecrets;
import dev.myriarch.app.settings.ServerFileChecks;
import dev.myriarch.app.settings.SettingWarnings;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.settings.FileChecks;
import dev.myriarch.lib.settings.Problem;
import dev.myriarch.lib.settings.SecretLocations;
import dev.myriarch.lib.settings.SettingsYaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check of a server's settings and their files, for {@code init} and {@code config validate}.
 *
 * @param variables that override the settings
 */
public record SettingsCheck(Map<String, String> variables) {
    public SettingsCheck {
        variables = Map.copyOf(variables);
    }

    /**
     * @param isAsService whether the files were read as the systemd service reads them
     */
    public record Report(List<String> warnings, List<String> errors, boolean isAsService) {}

    /** Checks as the systemd service if that reads the file, and otherwise as this process. */
    public Report asServer(Optional<Path> file) {
        if (file.isEmpty() || isInService() || !ServiceCheck.appliesTo(file.get())) {
            return asCurrentUser(file, true);
        }
        ServiceCheck.Outcome outcome =
                variables.keySet().stream().anyMatch(name -> name.startsWith("MYRIARCH_"))
                        ? new ServiceCheck.Outcome.NotPossible(
                                "this shell has MYRIARCH_ variables, which the service lacks")
                        : ServiceCheck.run(file.get());
        return switch (outcome) {
            case ServiceCheck.Outcome.Checked(List<String> warnings, List<String> errors) ->
                    new Report(
                            warnings,
                            errors.stream()
                                    .map(error ->
                                            ServiceAccessAdvice.addTo(
                                                    error, SettingsDirectory.of(file.get())))
                                    .toList(),
                            true);
            case ServiceCheck.Outcome.NotPossible(String reason) -> {
                Report report = asCurrentUser(file, true);
                String warning = "the files were not checked as the service reads them: " + reason;
                yield new Report(
                        Stream.concat(Stream.of(warning), report.warnings().stream()).toList(),
                        report.errors(),
                        false);
            }
        };
    }

    /**
     * @param files whether to load the files that the settings name
     */
    public Report asCurrentUser(Optional<Path> file, boolean files) {
        List<Problem> warnings = new ArrayList<>();
        try {
            String text = file.map(SettingsYaml::read).orElse("");
            warnings.addAll(SettingsYaml.warnings(text));
            String stored =
                    file.map(SettingsDirectory::of)
                            .filter(directory ->
                                    !isInService() && Files.isDirectory(directory.secrets()))
                            .map(directory -> directory.withStoredPaths(text))
                            .orElse(text);
            load(stored, files, warnings);
            return new Report(texts(warnings), List.of(), false);
        } catch (ConfigException e) {
            return new Report(texts(warnings), texts(e.problems()), false);
        }
    }

    /**
     * Checks the text of settings as this process, and adds to {@code warnings}.
     *
     * @throws ConfigException with all errors
     */
    void load(String settings, boolean files, List<Problem> warnings) {
        Config config = loader().load(settings);
        SecretLocations secrets = loader().secrets(settings);
        warnings.addAll(SettingWarnings.of(config, secrets, files));
        FileChecks checks = new FileChecks();
        if (files) {
            loader().readFiles(settings, checks);
            ServerFileChecks.load(config, checks);
        } else if (config.database().dsnFile().isEmpty()) {
            checks.load("database.dsn", () -> BootstrapSecrets.database(config.database()));
        }
        checks.throwIfAny();
    }

    /** In the service, such as in its ExecStartPre=, or in a {@link CheckUnit}. */
    private boolean isInService() {
        return variables
                .getOrDefault("CREDENTIALS_DIRECTORY", "")
                .startsWith("/run/credentials/myriarchd");
    }

    private ConfigLoader loader() {
        return new ConfigLoader(Mode.PRODUCTION, variables);
    }

    private static List<String> texts(List<Problem> problems) {
        return problems.stream().map(Problem::toString).toList();
    }
}
