package dev.myriarch.myrctl.repo;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputOption;
import dev.myriarch.myrctl.report.Report;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks everything that the server checks before it applies a revision. */
@Command(
        name = "validate",
        description = {
            "Checks a repository: files, objects, references, and what the fleets render for the"
                    + " sample agents.",
            "Exit codes: 0 valid, 1 not valid, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ValidateCommand implements Callable<Integer> {
    private final CliContext cli;

    @Mixin private final RepositoryOptions repository = new RepositoryOptions();
    @Mixin private final OutputOption output = new OutputOption();

    @Option(names = "--strict", description = "Warnings fail the check, too.")
    private boolean strict;

    public ValidateCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        output.check();
        Report report = repository.read(cli).report("validate", strict);
        output.write(cli, report);
        return report.passed() ? 0 : CommandException.NEGATIVE;
    }
}
