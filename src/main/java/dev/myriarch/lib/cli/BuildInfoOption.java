package dev.myriarch.lib.cli;

import dev.myriarch.lib.base.names.BuildCommit;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The option {@code --build-info}, which prints a program's commit. {@code --version} omits the
 * commit, because scripts parse its output.
 */
public final class BuildInfoOption {
    private static final String NAME = "--build-info";

    private BuildInfoOption() {}

    /** The command line of a program that has a version provider, with this option. */
    public static CommandLine commandLine(Object program) {
        CommandLine commandLine = new CommandLine(program);
        commandLine
                .getCommandSpec()
                .addOption(
                        OptionSpec.builder(NAME)
                                .help(true)
                                .description("Print the version and commit, and exit.")
                                .build());
        IExecutionStrategy otherwise = commandLine.getExecutionStrategy();
        return commandLine.setExecutionStrategy(parsed -> {
            if (!parsed.hasMatchedOption(NAME)) {
                return otherwise.execute(parsed);
            }
            commandLine
                    .getOut()
                    .printf(
                            "%s (commit %s)%n",
                            commandLine.getCommandSpec().version()[0],
                            BuildCommit.current().orElse("unknown"));
            return 0;
        });
    }
}
