package dev.myriarch.myrctl;

import dev.myriarch.lib.cli.BuildInfoOption;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.cli.ProcessArguments;
import dev.myriarch.myrctl.cli.StandardOutput;
import dev.myriarch.myrctl.distribution.PackageCommand;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.ServerProxy;
import dev.myriarch.myrctl.repo.ImportInventoryCommand;
import dev.myriarch.myrctl.report.Report;
import dev.myriarch.myrctl.report.ReportFormat;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line: most commands work on folders alone, the others talk to a server. */
@Command(
        name = "myrctl",
        description = {
            "Checks and renders a GitOps repository as the server would, and controls a running"
                    + " server."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "\"myrctl COMMAND --help\" shows the actions, arguments and options of a command.",
            "Exit codes: 0 done or no difference, 1 a negative result (not valid, differs,"
                    + " no fleet), 2 usage or other error. Commands that talk to a server also"
                    + " have 3 timed out, 4 not signed in or not permitted, 5 no response."
        })
public final class Myrctl {
    private static final int WIDTH = 100;

    private Myrctl() {}

    public static void main(String[] args) {
        ServerProxy.allowPasswords();
        StandardOutput output = new StandardOutput();
        CliContext cli = CliContext.ofProcess(output);
        int exitCode = checkAndRun(cli, args);
        if (cli.out().checkError() && exitCode == 0) {
            exitCode = CommandException.TROUBLE;
        }
        output.failure()
                .ifPresent(reason ->
                        cli.err().println("myrctl: standard output cannot be written: " + reason));
        cli.err().flush();
        System.exit(exitCode);
    }

    private static int checkAndRun(CliContext cli, String[] args) {
        try {
            ProcessArguments.requireDecoded(args);
            return run(cli, args);
        } catch (CommandException undecodable) {
            return failed(cli, undecodable);
        }
    }

    /** Runs one command and gives its exit code; never throws. */
    static int run(CliContext cli, String... args) {
        try {
            return parseAndRun(cli, args);
        } catch (VirtualMachineError e) {
            cli.err().println("myrctl: out of memory or stack (%s)".formatted(e));
            return CommandException.TROUBLE;
        }
    }

    private static int parseAndRun(CliContext cli, String... args) {
        // picocli accepts KEY=VALUE with an unpaired quote, but prints warnings with the value.
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        CommandLine commandLine = forArguments(List.of(args), cli);
        // Settings reach only those subcommands that are there already.
        commandLine
                .setOut(cli.out())
                .setErr(cli.err())
                .setUsageHelpWidth(WIDTH)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setParameterExceptionHandler((problem, _) -> usage(cli, problem))
                .setExecutionExceptionHandler(
                        (problem, command, _) -> failed(cli, command, problem));
        CommandLine.IExecutionStrategy run = commandLine.getExecutionStrategy();
        commandLine.setExecutionStrategy(parsed -> {
            if (standardInputs(parsed) > 1) {
                throw new ParameterException(
                        commandLine, "only one argument can be standard input");
            }
            return run.execute(parsed);
        });
        CommandLine named = args.length == 0 ? null : commandLine.getSubcommands().get(args[0]);
        if (named != null && args[0].equals(Subcommand.IMPORT.text())) {
            ImportSyntax.choose(cli, named, List.of(args));
        }
        return commandLine.execute(args);
    }

    private static long standardInputs(CommandLine.ParseResult parsed) {
        return parsed.matchedArgs().stream()
                        .distinct()
                        .flatMap(argument -> argument.typedValues().stream())
                        .filter(value ->
                                value instanceof Path path && InputFiles.isStandardInput(path))
                        .count()
                + (parsed.hasSubcommand() ? standardInputs(parsed.subcommand()) : 0);
    }

    /** The command line with all commands. */
    static CommandLine whole(CliContext cli) {
        return with(Arrays.asList(Subcommand.values()), cli);
    }

    /** The command line with the commands that these arguments need. */
    static CommandLine forArguments(List<String> args, CliContext cli) {
        return with(wanted(args), cli);
    }

    private static CommandLine with(List<Subcommand> subcommands, CliContext cli) {
        CommandLine commandLine = BuildInfoOption.commandLine(new Myrctl());
        for (Subcommand subcommand : subcommands) {
            CommandLine command = new CommandLine(subcommand.create(cli));
            if (subcommand == Subcommand.IMPORT) {
                command.addSubcommand(new ImportInventoryCommand(cli));
            }
            if (subcommand == Subcommand.DISTRIBUTION) {
                command.addSubcommand(new PackageCommand(cli));
            }
            commandLine.addSubcommand(subcommand.text(), command);
        }
        // The spec's own map, because the setter of CommandLine also changes the subcommands.
        UsageMessageSpec help = commandLine.getCommandSpec().usageMessage().commandListHeading("");
        help.sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> Subcommand.overview());
        return commandLine;
    }

    /**
     * Reading the annotations of a command takes time, so only what is asked for is wired. After a
     * leading option such as {@code --help}, all are needed.
     */
    private static List<Subcommand> wanted(List<String> args) {
        Optional<Subcommand> named = args.stream().findFirst().flatMap(Subcommand::of);

        return named.map(List::of).orElse(Arrays.asList(Subcommand.values()));
    }

    private static int usage(CliContext cli, ParameterException problem) {
        cli.err().println("myrctl: " + UsageError.message(problem));
        if (problem instanceof UnmatchedArgumentException unmatched
                && unmatched.isUnknownOption()) {
            unmatched.printSuggestions(cli.err());
        }
        String command = problem.getCommandLine().getCommandSpec().qualifiedName();
        cli.err().println("see \"%s --help\" for usage".formatted(command));
        return CommandException.TROUBLE;
    }

    private static int failed(CliContext cli, CommandLine command, Exception problem) {
        int exitCode = failed(cli, problem);
        if (problem instanceof CommandException expected) {
            expected.report().ifPresent(report -> answer(cli, command, report));
        }
        return exitCode;
    }

    private static int failed(CliContext cli, Exception problem) {
        if (problem instanceof RemoteException remote) {
            cli.err().println("myrctl: " + OutputText.plain(String.valueOf(remote.getMessage())));
            return CommandException.exitCode(remote.kind());
        }
        if (problem instanceof CommandException expected) {
            cli.err().println("myrctl: " + cli.readable(String.valueOf(expected.getMessage())));
            return expected.exitCode();
        }
        if (problem instanceof InvalidPathException invalid) {
            cli.err()
                    .println(
                            "myrctl: cannot use the path "
                                    + OutputText.plain(invalid.getInput())
                                    + ": "
                                    + invalid.getReason());
            return CommandException.TROUBLE;
        }
        StackTraceElement[] trace = problem.getStackTrace();
        cli.err()
                .println(
                        "myrctl: internal error, please report it: %s%s"
                                .formatted(problem, trace.length == 0 ? "" : " at " + trace[0]));
        return CommandException.TROUBLE;
    }

    /** A program that asked for a format of programs gets the errors in it. */
    private static void answer(CliContext cli, CommandLine command, Report report) {
        Object output = command.getParseResult().matchedOptionValue("--output", (Object) "");
        ReportFormat.of(String.valueOf(output))
                .filter(format -> format != ReportFormat.TEXT)
                .ifPresent(format -> cli.out().print(format.write(report)));
    }
}
