package dev.myriarch.myrctl;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints pages of the manual. */
@Command(
        name = "manual",
        description = {
            "Prints a man page: myrctl manual validate | man -l -",
            "Exit codes: 0 printed, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
final class ManualCommand implements Callable<Integer> {
    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "COMMAND",
            description = "The command (default: myrctl itself).")
    private @Nullable String command;

    ManualCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        CommandLine root = Myrctl.forArguments(command == null ? List.of() : List.of(command), cli);
        CommandLine wanted =
                Optional.ofNullable(command)
                        .map(name ->
                                Optional.ofNullable(root.getSubcommands().get(name))
                                        .orElseThrow(() ->
                                                CommandException.trouble(
                                                        "there is no command \"%s\""
                                                                .formatted(name))))
                        .orElse(root);
        cli.out().print(ManualPage.of(wanted));
        return 0;
    }
}
