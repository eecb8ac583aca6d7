package dev.myriarch.updater;

import dev.myriarch.lib.base.GracefulShutdown;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.base.names.HostSecretNames;
import dev.myriarch.lib.files.DirectoryLock;
import dev.myriarch.lib.settings.ProgramSettings;
import dev.myriarch.updater.agent.HostFacts;
import dev.myriarch.updater.connection.CaBundleReport;
import dev.myriarch.updater.disk.RealDisk;
import dev.myriarch.updater.host.InstalledSupervisor;
import dev.myriarch.updater.host.ServerClient;
import dev.myriarch.updater.host.ServiceManager;
import dev.myriarch.updater.host.Systemd;
import dev.myriarch.updater.install.Installer;
import dev.myriarch.updater.install.OfferedPackage;
import dev.myriarch.updater.secrets.RetainedSecrets;
import dev.myriarch.updater.settings.SecurityWarnings;
import dev.myriarch.updater.settings.UpdaterSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code myriarch-updater run}: runs the updater as the service of a host until it is stopped. */
@Command(
        name = "run",
        description = "Runs as a service until stopped.",
        mixinStandardHelpOptions = true)
final class UpdaterRunCommand implements Callable<Integer> {
    private static final System.Logger LOG = System.getLogger("dev.myriarch.updater");
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

    @Mixin private final SettingsOption settings = new SettingsOption();
    private final GracefulShutdown shutdown;

    UpdaterRunCommand(GracefulShutdown shutdown) {
        this.shutdown = shutdown;
    }

    @Override
    public Integer call() throws IOException {
        run(settings.file(), shutdown::onSignal);
        return 0;
    }

    /**
     * Returns when it is stopped.
     *
     * @param onStop is told what stops it
     * @throws dev.myriarch.lib.settings.ConfigException with everything that is wrong with the
     *     settings
     */
    static void run(Path file, Consumer<Runnable> onStop) throws IOException {
        ProgramSettings.Loaded<UpdaterSettings> loaded =
                UpdaterSettings.READER.load(file, System.getenv());
        warn(loaded);
        try (DirectoryLock _ = HostInstallation.claim(loaded.settings().update().place())) {
            AgentControl control = new AgentControl();
            HostAgent agent =
                    agent(
                            loaded.settings(),
                            installers(loaded.settings(), file, control),
                            Optional.empty());
            control.attach(agent);
            onStop.accept(agent::stop);
            agent.run();
        }
    }

    /** By package name. Host packages need systemd. */
    static Map<String, Installer> installers(
            UpdaterSettings settings, Path file, AgentControl control) throws IOException {
        String name = settings.update().service().name();
        if (UpdaterRuntime.IS_WINDOWS) {
            ServiceManager service = new ServiceManager(name, Systemd.LIMIT);
            return Map.of(
                    OfferedPackage.COLLECTOR,
                    HostInstallation.open(settings, file, service, service));
        }
        Systemd service = new Systemd("systemctl", name, Systemd.LIMIT);
        Map<String, Installer> installers =
                HostPackageHandlers.installers(
                        new HostPackageHandlers.Environment(
                                settings,
                                file,
                                new RealDisk(),
                                service,
                                HostInstallation.health(settings, file, service),
                                new ServerClient(
                                        settings.server(),
                                        () ->
                                                new StateFolder(settings.stateDir())
                                                        .memory(Instant.now())
                                                        .uid()),
                                control));
        installers.put(
                OfferedPackage.COLLECTOR, HostInstallation.open(settings, file, service, service));
        return installers;
    }

    static void warn(ProgramSettings.Loaded<UpdaterSettings> loaded) {
        loaded.warnings().forEach(each -> LOG.log(System.Logger.Level.WARNING, each.toString()));
        for (var weakness : SecurityWarnings.of(loaded)) {
            LOG.log(System.Logger.Level.WARNING, weakness.toString());
        }
    }

    /**
     * @param imageVersion in containers: of the collector in the image, or an empty text
     */
    static HostAgent agent(
            UpdaterSettings settings,
            Map<String, Installer> installers,
            Optional<String> imageVersion) {
        return agent(settings, new StateFolder(settings.stateDir()), installers, imageVersion);
    }

    static HostAgent agent(
            UpdaterSettings settings,
            StateFolder folder,
            Map<String, Installer> installers,
            Optional<String> imageVersion) {
        String accepted =
                installers.keySet().stream()
                        .filter(name -> !name.equals(OfferedPackage.COLLECTOR))
                        .sorted()
                        .collect(Collectors.joining(","));
        Supplier<Map<String, String>> caBundle = caBundle(settings, imageVersion.isPresent());
        return new HostAgent(
                settings.server(),
                folder,
                () ->
                        look(settings, imageVersion)
                                .with(
                                        Map.of(
                                                HostPackage.ACCEPTED_ATTRIBUTE,
                                                accepted,
                                                HostSecretNames.RETAINS_ATTRIBUTE,
                                                "true"))
                                .with(RetainedSecrets.attributes(settings.host().secretsDir()))
                                .with(settings.host().signerAttributes())
                                .with(caBundle.get()),
                installers,
                new SteadyClock());
    }

    /** Only systemd tells when the supervisor started. */
    private static Supplier<Map<String, String>> caBundle(
            UpdaterSettings settings, boolean isContainer) {
        if (isContainer || UpdaterRuntime.IS_WINDOWS) {
            return Map::of;
        }
        Systemd supervisor =
                new Systemd("systemctl", settings.update().service().name(), QUERY_TIMEOUT);
        return new CaBundleReport(settings.server().caFile(), supervisor)::attributes;
    }

    private static HostFacts look(UpdaterSettings settings, Optional<String> imageVersion) {
        return new HostView(
                        new HostFacts.Setup(
                                MyriarchUpdater.Version.current(),
                                settings.server().current().origin(),
                                settings.update().service().name(),
                                imageVersion,
                                settings.update().signatures().accepted()),
                        settings.update().service().stateDir())
                .look()
                .with(supervisorVersion(settings));
    }

    /** Windows hosts have no setting for the directory; it is beside that of the collector. */
    private static Map<String, String> supervisorVersion(UpdaterSettings settings) {
        return InstalledSupervisor.version(settings.host().supervisorDir())
                .or(() ->
                        InstalledSupervisor.version(
                                settings.update()
                                        .place()
                                        .installDir()
                                        .resolveSibling("supervisor")))
                .map(version ->
                        Map.of(HostPackage.SUPERVISOR_VERSION_ATTRIBUTE, version.toString()))
                .orElse(Map.of());
    }
}
