package dev.myriarch.app;

import dev.myriarch.app.cli.AuthCommand;
import dev.myriarch.app.cli.DropOldOffersCommand;
import dev.myriarch.app.cli.HealthcheckCommand;
import dev.myriarch.app.cli.MigrateCommand;
import dev.myriarch.app.cli.ReviewRestoreCommand;
import dev.myriarch.app.cli.ServeCommand;
import dev.myriarch.app.cli.ServerAuditCommand;
import dev.myriarch.app.cli.ServerConfigCommand;
import dev.myriarch.app.cli.SigningKeyCommand;
import dev.myriarch.app.dev.DevCommand;
import dev.myriarch.app.observe.FatalErrorHandler;
import dev.myriarch.app.observe.JournalPriorities;
import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.observe.ShutdownSafeLogManager;
import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.app.settings.Version;
import dev.myriarch.app.setup.RenewCertificateCommand;
import dev.myriarch.app.setup.ServerInitCommand;
import dev.myriarch.lib.cli.BuildInfoOption;
import dev.myriarch.lib.settings.ConfigException;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The server's command line. */
@Command(
        name = "myriarchd",
        description = "Manages fleets of OpenTelemetry Collectors over OpAMP.",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class)
public final class Myriarchd {
    private static final List<Class<?>> SUBCOMMANDS =
            List.of(
                    ServerInitCommand.class,
                    ServeCommand.class,
                    DevCommand.class,
                    MigrateCommand.class,
                    ReviewRestoreCommand.class,
                    DropOldOffersCommand.class,
                    HealthcheckCommand.class,
                    ServerConfigCommand.class,
                    AuthCommand.class,
                    ServerAuditCommand.class,
                    SigningKeyCommand.class,
                    RenewCertificateCommand.class);

    private Myriarchd() {}

    /** Exit codes: 0 done, 1 the start failed, 2 wrong usage, 70 the server ended itself. */
    public static void main(String[] args) {
        VirtualThreadScheduler.configure();
        installLogManager();
        LogSetup.configure(Level.INFO, new TextLogFormatter());
        FatalErrorHandler.install();
        System.exit(commandLine(args).execute(args));
    }

    public static CommandLine commandLine(String... args) {
        CommandLine commandLine = BuildInfoOption.commandLine(new Myriarchd());
        wanted(args).forEach(commandLine::addSubcommand);
        commandLine.setExecutionExceptionHandler((problem, command, _) -> {
            if (problem instanceof StartupException startup) {
                return fail(command, String.valueOf(startup.getMessage()));
            }
            if (problem instanceof ConfigException wrong) {
                String message = ConfigFiles.wrong(Optional.empty(), wrong).getMessage();
                return fail(command, String.valueOf(message));
            }
            throw problem;
        });
        return commandLine;
    }

    private static int fail(CommandLine command, String message) {
        command.getErr()
                .println(
                        JournalPriorities.OF_PROCESS.withPriority(
                                Level.SEVERE, "myriarchd: " + message));
        return 1;
    }

    /** Reading the options of a command takes time, so only the one that is named is wired. */
    private static List<Class<?>> wanted(String[] args) {
        for (Class<?> command : SUBCOMMANDS) {
            if (args.length > 0 && command.getAnnotation(Command.class).name().equals(args[0])) {
                return List.of(command);
            }
        }
        return SUBCOMMANDS;
    }

    /** Before anything is logged: the JDK looks once, when its own manager is initialized. */
    private static void installLogManager() {
        System.setProperty("java.util.logging.manager", ShutdownSafeLogManager.class.getName());
    }
}
