package dev.myriarch.myrctl;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Prints the version, as {@code --version} does. */
@Command(
        name = "version",
        description = {"Prints the version, as --version does.", "Exit codes: 0 printed."},
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
final class VersionCommand implements Callable<Integer> {
    private final CliContext cli;

    VersionCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        for (String line : new MyrctlVersion().getVersion()) {
            cli.out().println(line);
        }
        return 0;
    }
}
