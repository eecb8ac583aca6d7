package dev.myriarch.app.dev;

import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.server.ServerRunner;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profile;
import dev.myriarch.sim.Profiles;
import dev.myriarch.sim.Scenario;
import dev.myriarch.sim.SimException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Everything on one machine, with a database of its own. */
@Command(
        name = "dev",
        description =
                "Runs everything on this machine with an embedded PostgreSQL. For development"
                        + " only.",
        mixinStandardHelpOptions = true)
public final class DevCommand implements Callable<Integer> {
    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description =
                    "Address to listen on; port 0 takes any free one (default: 127.0.0.1:8080).")
    private @Nullable String listen;

    @Option(
            names = {"--gitops", "--gitops-dir"},
            paramLabel = "DIR|URL",
            description =
                    "Directory with the GitOps objects, or a Git URL (default:"
                            + " examples/quickstart).")
    private @Nullable String gitops;

    @Option(names = "--default-gitops", paramLabel = "DIR", hidden = true)
    private Path defaultGitops = Path.of("examples/quickstart");

    @Option(
            names = "--demo",
            paramLabel = "DIR",
            description =
                    "Creates a Git repository with a short history in this directory, unless it"
                            + " has one, and follows its branch main.")
    private @Nullable Path demo;

    /** For scripts/dev: the demo, unless an option or a setting names a repository. */
    @Option(names = "--default-demo", hidden = true)
    private boolean prefersDemo;

    /** For scripts/dev, whose output has to begin with the URL and the password. */
    @Option(names = "--quiet-start", hidden = true)
    private boolean quietStart;

    @Option(
            names = {"--state", "--data-dir"},
            paramLabel = "DIR",
            description = "Directory that keeps the database and the credentials between starts.")
    private @Nullable Path state;

    @Option(names = "--ephemeral", description = "Uses a fresh database and deletes it on exit.")
    private boolean ephemeral;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Settings file; overrides the development defaults.")
    private @Nullable Path config;

    @Option(
            names = "--dsn",
            paramLabel = "URL",
            description = "Uses this PostgreSQL (postgres://…) instead of the embedded one.")
    private @Nullable String dsn;

    @Option(
            names = "--releases-fixtures",
            paramLabel = "DIR",
            description =
                    "Reads new releases from this directory (default: no release checks,"
                            + " unless the settings enable them).")
    private @Nullable Path releases;

    @Option(
            names = "--install-bundle-dir",
            paramLabel = "DIR",
            description =
                    "Serves new hosts the installers in this directory, built by"
                            + " scripts/package/updater.")
    private @Nullable Path installers;

    @Option(
            names = "--allow-nonlocal",
            description = "Allows a --listen address that other machines can reach.")
    private boolean allowNonlocal;

    @Option(names = "--agents", paramLabel = "N", description = "Number of agents to simulate.")
    private int agents;

    @Option(
            names = "--profile",
            paramLabel = "FILE",
            description =
                    "Profile for the simulated agents: a file or a built-in name (default:"
                            + " quickstart).")
    private String profile = "quickstart";

    @Option(
            names = "--scenario",
            paramLabel = "FILE",
            description = "Scenario for the simulated agents; see examples/sim.")
    private @Nullable Path scenario;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        DevOptions checked =
                DevOptions.check(
                        new DevOptions.Given(
                                new DevOptions.Address(Optional.ofNullable(listen), allowNonlocal),
                                Optional.ofNullable(gitops),
                                Optional.ofNullable(state),
                                ephemeral,
                                Optional.ofNullable(config),
                                new ConfigFiles.Sources(
                                        Optional.ofNullable(dsn),
                                        Optional.ofNullable(releases),
                                        Optional.ofNullable(installers)),
                                fleet(),
                                scenario()),
                        defaultGitops);
        DevOptions options = withDemo(checked);
        LogSetup.apply(options.config().telemetry());
        ConfigFiles.logWarnings(Optional.ofNullable(config));
        Runnable unmute = quietStart ? LogSetup.muteInfo() : () -> {};
        return ServerRunner.run(
                options.config().server().shutdownTimeout(),
                fail -> {
                    Runnable databaseEnded =
                            () ->
                                    fail.accept(
                                            "the database exited unexpectedly, so the server"
                                                    + " stopped: start it again");
                    DevServer server =
                            DevServer.start(options, InstantSource.system(), databaseEnded);
                    print(server);
                    unmute.run();
                    return server;
                });
    }

    private DevOptions withDemo(DevOptions options) {
        boolean isAllowed = gitops == null && options.allowsDemo();
        if (demo != null && !isAllowed) {
            throw new StartupException(
                    "--demo creates a repository of its own: use it without --gitops, gitops.repoUrl and gitops.enabled: false");
        }
        return isAllowed && (demo != null || prefersDemo)
                ? options.withDemo(Optional.ofNullable(demo))
                : options;
    }

    private Optional<Scenario> scenario() {
        try {
            return Optional.ofNullable(scenario).map(Scenario::read);
        } catch (SimException wrong) {
            throw new StartupException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private Population fleet() {
        try {
            Profile read = Profiles.find(profile);
            Profiles.warnings(profile, read)
                    .forEach(warning ->
                            System.getLogger("dev.myriarch.app")
                                    .log(System.Logger.Level.WARNING, warning));
            return Population.of(read, agents);
        } catch (SimException wrong) {
            throw new StartupException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private void print(DevServer server) {
        PrintWriter out = java.util.Objects.requireNonNull(spec).commandLine().getOut();
        DevCredentials credentials = server.credentials();
        out.println("url: " + server.url());
        server.agentsAddress().ifPresent(address -> out.println("agents on: " + address));
        server.metricsAddress().ifPresent(address -> out.println("metrics on: " + address));
        out.println("username: " + credentials.username());
        out.println("password: " + credentials.password().reveal());
        out.println("api token: " + credentials.apiToken().reveal());
        out.println("enrollment token: " + credentials.enrollmentToken().reveal());
        server.repository().ifPresent(directory -> out.println("repository: " + directory));
        if (agents > 0) {
            out.println("agents: %d simulated; --agents 0 turns them off".formatted(agents));
        }
        out.println("ready in " + ServerRunner.millisSinceStart() + " ms");
        out.flush();
    }
}
