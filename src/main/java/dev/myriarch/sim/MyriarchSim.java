package dev.myriarch.sim;

import dev.myriarch.lib.base.GracefulShutdown;
import dev.myriarch.lib.base.output.EscapingLogFormatter;
import dev.myriarch.lib.cli.BuildInfoOption;
import dev.myriarch.lib.settings.ConfigException;
import java.time.Duration;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** The command line of the simulator. */
@Command(
        name = "myriarch-sim",
        description = "Simulates a fleet of agents against an OpAMP server.",
        mixinStandardHelpOptions = true,
        versionProvider = MyriarchSim.Version.class)
public final class MyriarchSim {
    private static final int WIDTH = 100;

    private MyriarchSim() {}

    /** Exit codes: 0 done, 1 nothing could start or an expectation was not met, 2 wrong usage. */
    public static void main(String[] args) {
        // One line for each message. Read before the first one is logged, so it comes first.
        System.setProperty("java.util.logging.SimpleFormatter.format", "%1$tT %4$s %5$s%6$s%n");
        EscapingLogFormatter.install();
        GracefulShutdown shutdown = new GracefulShutdown(Duration.ofSeconds(15));
        shutdown.exit(commandLine(shutdown).execute(args));
    }

    static CommandLine commandLine(GracefulShutdown shutdown) {
        return BuildInfoOption.commandLine(new MyriarchSim())
                .addSubcommand(new RunCommand(shutdown))
                .addSubcommand(new TortureCommand())
                .setUsageHelpWidth(WIDTH)
                .setExecutionExceptionHandler((problem, command, _) -> {
                    if (problem instanceof SimException || problem instanceof ConfigException) {
                        command.getErr().println("myriarch-sim: " + problem.getMessage());
                        return 1;
                    }
                    throw problem;
                });
    }

    /** The version of this build, from the manifest of the jar. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version =
                    Objects.requireNonNullElse(
                            MyriarchSim.class.getPackage().getImplementationVersion(), "dev");
            return new String[] {"myriarch-sim " + version};
        }
    }
}
