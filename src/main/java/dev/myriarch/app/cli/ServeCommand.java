package dev.myriarch.app.cli;

import dev.myriarch.app.observe.LogSetup;
import dev.myriarch.app.server.ProductionServer;
import dev.myriarch.app.server.ServerRunner;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.app.settings.ConnectionLimits;
import dev.myriarch.app.settings.SettingWarnings;
import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.settings.ConfigException;
import java.io.PrintWriter;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A replica in production. */
@Command(
        name = "serve",
        description = "Runs one replica on an external PostgreSQL.",
        mixinStandardHelpOptions = true)
public final class ServeCommand implements Callable<Integer> {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Settings file; MYRIARCH_ variables override it.")
    private @Nullable Path config;

    @Option(names = "--install-bundle-dir", hidden = true)
    private @Nullable Path installers;

    @Spec private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        if (installers != null) {
            throw new StartupException(
                    "--install-bundle-dir is for myriarchd dev only: hosts would run"
                            + " unsigned code as root; omit it to use this release's installer, or set install.bundleDir");
        }
        Optional<Path> file = Optional.ofNullable(config);
        Config settings = ConfigFiles.load(Mode.PRODUCTION, file);
        LogSetup.apply(settings.telemetry());
        ConfigFiles.logWarnings(file);
        SettingWarnings.of(settings, ConfigFiles.secrets(file), true)
                .forEach(warning -> LOG.log(Level.WARNING, warning.toString()));
        int room = ConnectionLimits.of(settings).agents();
        if (room < settings.opamp().admission().maxConnectionsPerReplica()) {
            LOG.log(
                    Level.WARNING,
                    "opamp.maxConnectionsPerReplica: the limit of open files leaves room for {0,number,#} agents only: raise ulimit -n (systemd: LimitNOFILE)",
                    room);
        }
        return ServerRunner.run(
                settings.server().shutdownTimeout(),
                _ -> {
                    ProductionServer server = start(settings, file);
                    print(server);
                    return server;
                });
    }

    private static ProductionServer start(Config settings, Optional<Path> file) {
        try {
            return ProductionServer.start(settings, InstantSource.system());
        } catch (ConfigException e) {
            throw ConfigFiles.wrong(file, e);
        }
    }

    private void print(ProductionServer server) {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.println("listening on: " + server.address());
        server.agentsAddress().ifPresent(address -> out.println("agents on: " + address));
        server.metricsAddress().ifPresent(address -> out.println("metrics on: " + address));
        out.println("ready in " + ServerRunner.millisSinceStart() + " ms");
        out.flush();
    }
}
