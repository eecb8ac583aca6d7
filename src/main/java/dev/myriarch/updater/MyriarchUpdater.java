package dev.myriarch.updater;

import dev.myriarch.lib.base.GracefulShutdown;
import dev.myriarch.lib.base.output.EscapingLogFormatter;
import dev.myriarch.lib.cli.BuildInfoOption;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.updater.install.IoErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command line of the updater. */
@Command(
        name = "myriarch-updater",
        description = "Updates the collector on this host when the server requests it.",
        mixinStandardHelpOptions = true,
        versionProvider = MyriarchUpdater.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Exit codes: 0 success, 1 failure or a negative result, 2 usage error."})
public final class MyriarchUpdater {
    private static final int WIDTH = 100;

    /** A service that is being changed has to become whole first, or to go back. */
    private static final Duration LONGEST_STOP = Duration.ofMinutes(10);

    private MyriarchUpdater() {}

    public static void main(String[] args) {
        // One line for each message; systemd adds the time, and Windows does not.
        String format = (UpdaterRuntime.IS_WINDOWS ? "%1$tFT%1$tT%1$tz " : "") + "%4$s %5$s%6$s%n";
        System.setProperty("jdk.system.logger.format", format);
        System.setProperty("java.util.logging.SimpleFormatter.format", format);
        EscapingLogFormatter.install();
        GracefulShutdown shutdown = new GracefulShutdown(LONGEST_STOP);
        if (UpdaterRuntime.IS_WINDOWS && isService(args) && isServed(Path.of(args[2]))) {
            shutdown.exit(0);
        }
        int exitCode = commandLine(shutdown).execute(args);
        System.out.flush();
        shutdown.exit(exitCode);
    }

    /** The arguments with which install-windows.ps1 registers the service. */
    private static boolean isService(String[] args) {
        return args.length == 3 && args[0].equals("run") && args[1].equals("--config");
    }

    /** False when this is no service of Windows, but a program that somebody started. */
    private static boolean isServed(Path settings) {
        try {
            return WindowsService.run(
                    "myriarch-updater",
                    onStop -> {
                        System.setErr(ServiceLog.beside(settings));
                        return serve(settings, onStop);
                    });
        } catch (IOException unusable) {
            System.err.println("myriarch-updater: " + unusable.getMessage());
            return false;
        }
    }

    private static int serve(Path settings, Consumer<Runnable> onStop) {
        try {
            UpdaterRunCommand.run(settings, onStop);
            return 0;
        } catch (ConfigException | IOException problem) {
            System.err.println(errorLine(problem));
            return 1;
        }
    }

    private static String errorLine(Exception problem) {
        return "myriarch-updater: "
                + (problem instanceof IOException failure
                        ? IoErrors.of(failure)
                        : problem.getMessage());
    }

    static CommandLine commandLine(GracefulShutdown shutdown) {
        return BuildInfoOption.commandLine(new MyriarchUpdater())
                .addSubcommand(new UpdaterRunCommand(shutdown))
                .addSubcommand(new ContainerCommand(shutdown))
                .addSubcommand(new RelayCommand(shutdown))
                .addSubcommand(new PrepareCommand())
                .addSubcommand(new TrialCommand())
                .addSubcommand(new DefaultSignerCommand())
                .addSubcommand(new StatusCommand())
                .addSubcommand(new CheckStorageCommand())
                .addSubcommand(new VerifyBundleCommand())
                .addSubcommand(new FetchTrustedRootCommand())
                .addSubcommand(new UpdaterConfigCommand())
                .addSubcommand(new VersionCommand())
                .setUsageHelpWidth(WIDTH)
                .setExecutionExceptionHandler((problem, command, _) -> {
                    if (problem instanceof ConfigException || problem instanceof IOException) {
                        command.getErr().println(errorLine(problem));
                        return 1;
                    }
                    throw problem;
                });
    }

    /** The version of this build. */
    static final class Version implements IVersionProvider {
        /** From the manifest of the jar; {@code dev} when the classes do not come from one. */
        static String current() {
            String version = MyriarchUpdater.class.getPackage().getImplementationVersion();
            return version == null ? "dev" : version;
        }

        @Override
        public String[] getVersion() {
            return new String[] {"myriarch-updater " + current()};
        }
    }

    @Command(
            name = "version",
            description = "Prints the version, as --version does.",
            mixinStandardHelpOptions = true)
    static final class VersionCommand implements Runnable {
        @Spec private @Nullable CommandSpec spec;

        @Override
        public void run() {
            PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
            // Installers take the rest of this line as the version.
            out.println(new Version().getVersion()[0]);
        }
    }
}
