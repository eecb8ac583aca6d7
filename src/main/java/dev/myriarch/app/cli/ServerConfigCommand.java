package dev.myriarch.app.cli;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.serverconfig.ConfigLoader;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.setup.SettingsCheck;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code myriarchd config}: validates and prints settings without starting a server. */
@Command(
        name = "config",
        description = "Checks and shows the server settings.",
        mixinStandardHelpOptions = true,
        subcommands = {ServerConfigCommand.Validate.class, ServerConfigCommand.Print.class})
public final class ServerConfigCommand {
    private ServerConfigCommand() {}

    private static ConfigLoader loader() {
        return new ConfigLoader(Mode.PRODUCTION, System.getenv());
    }

    /** Validates the settings as the server does at its start, for use in CI. */
    @Command(
            name = "validate",
            description = "Runs the same checks as serve and lists every problem.",
            mixinStandardHelpOptions = true,
            exitCodeListHeading = "Exit codes:%n",
            exitCodeList = {"0:the settings are valid", "1:there are errors", "2:usage error"})
    static final class Validate implements Callable<Integer> {
        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                description =
                        "Settings file; MYRIARCH_ variables override it. Without it and without such variables: that of the package or Helm chart.")
        private @Nullable Path config;

        @Option(
                names = "--skip-files",
                description =
                        "Skips the files that the settings refer to; for CI, which has no"
                                + " secrets.")
        private boolean skipFiles;

        @Option(
                names = "--current-user",
                description =
                        "Reads the files as you. By default, the settings of myriarchd.service are"
                                + " checked with that service's user, secrets and variables.")
        private boolean currentUser;

        @Spec private @Nullable CommandSpec spec;

        @Override
        public Integer call() {
            Optional<Path> file =
                    Optional.ofNullable(config)
                            .or(() -> defaultFile(System.getenv(), SettingsDatabase.installed()));
            CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
            SettingsCheck check = new SettingsCheck(System.getenv());
            SettingsCheck.Report report =
                    skipFiles || currentUser
                            ? check.asCurrentUser(file, !skipFiles)
                            : check.asServer(file);
            report.warnings().forEach(each -> commandLine.getOut().println(line("WARNING", each)));
            report.errors().forEach(each -> commandLine.getErr().println(line("ERROR", each)));
            String name = file.map(Path::toString).orElse("what the variables say");
            if (!report.errors().isEmpty()) {
                commandLine.getOut().println("FAILED: " + name + " is not valid");
                return 1;
            }
            commandLine.getOut().println("OK: " + name + " is valid");
            return 0;
        }

        /** Variables alone can be a server's settings, and {@code serve} then reads no file. */
        static Optional<Path> defaultFile(Map<String, String> variables, Optional<Path> installed) {
            return variables.keySet().stream().anyMatch(name -> name.startsWith("MYRIARCH_"))
                    ? Optional.empty()
                    : installed;
        }

        private static String line(String kind, String problem) {
            return TextLogFormatter.oneLine(kind + ": " + problem);
        }
    }

    /** The settings that are in force. */
    @Command(
            name = "print",
            description = "Prints the effective settings, with secrets hidden.",
            mixinStandardHelpOptions = true)
    static final class Print implements Callable<Integer> {
        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                description = "Settings file; MYRIARCH_ variables override it.")
        private @Nullable Path config;

        @Spec private @Nullable CommandSpec spec;

        @Override
        public Integer call() {
            Optional<Path> file = Optional.ofNullable(config);
            try {
                byte[] yaml = CanonicalYaml.write(loader().effective(file));
                Objects.requireNonNull(spec)
                        .commandLine()
                        .getOut()
                        .print(new String(yaml, StandardCharsets.UTF_8));
                Objects.requireNonNull(spec).commandLine().getOut().flush();
                return 0;
            } catch (ConfigException e) {
                throw ConfigFiles.wrong(file, e);
            }
        }
    }
}
