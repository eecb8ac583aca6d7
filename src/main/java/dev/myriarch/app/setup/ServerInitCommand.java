package dev.myriarch.app.setup;

import java.io.Console;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of {@link ServerSetup}. No option takes a secret, only the name of its file. */
@Command(
        name = "init",
        description = {
            "Sets up a production server: tests its URL, certificate, repository, source of releases and database, and writes its settings and secrets. It overwrites no file.",
            "On a terminal it asks, unless the options name the URL, certificate, repository and database."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:the settings are written, or exist and are valid",
            "1:a value is missing or failed its test",
            "2:usage error"
        })
public final class ServerInitCommand implements Callable<Integer> {
    @Mixin private ServerSetup setup = new ServerSetup();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Directory for settings and secrets (default: /etc/myriarch, which the systemd unit reads).")
    private Path directory = SettingsDirectory.OF_UNIT;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
        Optional<String> conflict = setup.optionConflict();
        if (conflict.isPresent()) {
            throw new ParameterException(commandLine, conflict.get());
        }
        Optional<SetupDialog.Prompt> prompt =
                Optional.ofNullable(System.console())
                        .filter(Console::isTerminal)
                        .filter(_ -> !setup.hasRequiredOptions())
                        .map(ServerInitCommand::prompt);
        setup.run(
                SettingsDirectory.at(directory),
                new SetupDialog(prompt, commandLine.getOut()),
                Instant.now());
        return 0;
    }

    private static SetupDialog.Prompt prompt(Console console) {
        return (question, hidden) ->
                hidden
                        ? Optional.ofNullable(console.readPassword("%s", question)).map(String::new)
                        : Optional.ofNullable(console.readLine("%s", question));
    }
}
