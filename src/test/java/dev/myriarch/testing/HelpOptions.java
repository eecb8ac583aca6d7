package dev.myriarch.testing;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** Checks the {@code --help} of a program and of all its subcommands, without running any. */
public final class HelpOptions {
    private HelpOptions() {}

    /** The commands for people that do not answer {@code --help} with their usage. */
    public static List<String> missing(CommandLine command) {
        List<String> missing = new ArrayList<>();
        if (!command.getCommandSpec().usageMessage().hidden() && !hasHelp(command)) {
            missing.add(command.getCommandSpec().qualifiedName());
        }
        command.getSubcommands().values().forEach(each -> missing.addAll(missing(each)));
        return missing;
    }

    private static boolean hasHelp(CommandLine command) {
        try {
            return command.parseArgs("--help").isUsageHelpRequested();
        } catch (CommandLine.ParameterException _) {
            return false;
        }
    }
}
