package dev.myriarch.app.module;

import dev.myriarch.app.settings.ArtifactSource;
import dev.myriarch.app.settings.InstallerRelease;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.install.HostPlanner;
import dev.myriarch.delivery.install.InstallCommands;
import dev.myriarch.delivery.install.Platform;
import dev.myriarch.delivery.install.api.BundleHandlers;
import dev.myriarch.delivery.install.api.CommandHandler;
import dev.myriarch.delivery.install.api.HostAuthenticator;
import dev.myriarch.delivery.install.api.PlanHandler;
import dev.myriarch.delivery.install.io.BundleSource;
import dev.myriarch.delivery.install.io.FolderBundles;
import dev.myriarch.delivery.install.io.LocalBundles;
import dev.myriarch.delivery.install.io.ReleaseBundles;
import dev.myriarch.delivery.install.io.VersionStateReader;
import dev.myriarch.delivery.rollout.pg.RolloutStorePg;
import dev.myriarch.delivery.version.pg.VersionSelectionStorePg;
import dev.myriarch.distribution.artifact.Distributions;
import dev.myriarch.distribution.artifact.HostGrants;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.distribution.artifact.io.InstallerDirectory;
import dev.myriarch.distribution.artifact.io.ListedRelease;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.platform.auth.token.AgentAuthenticator;
import dev.myriarch.platform.auth.token.AgentCredentials;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Serves installers to new hosts, and install commands to users. */
public final class InstallCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    private final ServerSettings settings;
    private final Core core;
    private final Set<Platform> platforms;
    private final Optional<InstallerRelease> release;
    private final Optional<InstallerDirectory> packaged;
    private final LocalBundles bundles;
    private final Map<Operation, ApiHandler> handlers = new EnumMap<>(Operation.class);

    /** What the other capabilities have for it. */
    public record Others(
            AgentAuthenticator authenticator,
            AgentCertificates certificates,
            Preparation.Source artifacts,
            HostGrants grants,
            TrustedRoot trustedRoot,
            Distributions distributions,
            Function<String, Optional<String>> releaseListProblems) {}

    public InstallCapability(
            ServerSettings settings, Core core, Others others, Lifecycle lifecycle) {
        this.settings = settings;
        this.core = core;
        this.platforms =
                settings.install().settings().platforms().stream()
                        .flatMap(text -> Platform.parse(text).stream())
                        .collect(Collectors.toSet());
        this.release = InstallerRelease.of(settings.install().settings(), others.trustedRoot());
        this.packaged =
                release.isPresent()
                        ? Optional.empty()
                        : ArtifactSource.packagedInstallers(settings.install().settings());
        CacheDirectory directory =
                lifecycle.add(
                        "files of installers", ArtifactSource.installers(settings.artifacts()));
        this.bundles =
                lifecycle.add(
                        "installers", new LocalBundles(source(directory), directory, core.clock()));
        Counter plans =
                core.metrics()
                        .counter(
                                "myriarch_install_plans_total",
                                "Installation plan requests, by result (ok, or the failure reason).",
                                "result");
        Counter downloads =
                core.metrics()
                        .counter(
                                "myriarch_install_bundle_downloads_total",
                                "Installer downloads, by result (ok, or the failure reason).",
                                "result");
        if (settings.install().settings().enabled()) {
            addHandlers(others, plans, downloads);
        } else {
            handlers.put(Operation.GET_INSTALL_PLAN, off(plans));
            handlers.put(Operation.DOWNLOAD_INSTALL_BUNDLE, off(downloads));
            handlers.put(Operation.GET_INSTALL_BOOTSTRAP, _ -> refuse());
            handlers.put(Operation.LIST_INSTALL_BUNDLES, _ -> refuse());
            handlers.put(Operation.RENDER_INSTALL_COMMANDS, _ -> refuse());
        }
    }

    private static ApiHandler off(Counter requests) {
        return _ -> {
            requests.increment("disabled");
            return refuse();
        };
    }

    private static ApiResponse refuse() {
        throw new MyriarchException(
                ErrorCode.NOT_FOUND, "this server does not install hosts: install.enabled is off");
    }

    private void addHandlers(Others others, Counter plans, Counter downloads) {
        boolean certificateRequired = settings.opamp().certificateRequired();
        HostAuthenticator hostAuthenticator =
                new HostAuthenticator(
                        new AgentCredentials(others.authenticator(), certificateRequired),
                        request ->
                                others.certificates()
                                        .judge(request.certificate(others.certificates().known())),
                        core.clock());
        String url = settings.web().hosts().url().toString();
        ReleaseStorePg releases = new ReleaseStorePg(core.database());
        HostPlanner planner =
                new HostPlanner(
                        new HostPlanner.Ports(
                                core.repository().snapshot()::current,
                                core.versions().targets()::of,
                                new VersionStateReader(
                                        new VersionSelectionStorePg(core.database()),
                                        new KeyValueStorePg(core.database(), core.clock()),
                                        new RolloutStorePg(core.database())),
                                (distribution, version) ->
                                        releases.find(distribution, version).isPresent(),
                                others.releaseListProblems(),
                                others.artifacts(),
                                others.grants(),
                                others.distributions()),
                        url,
                        settings.web().opampPath());
        handlers.putAll(
                new PlanHandler(
                                hostAuthenticator,
                                planner,
                                platforms,
                                plans::increment,
                                core.clock())
                        .handlers());
        handlers.putAll(
                new BundleHandlers(
                                hostAuthenticator,
                                bundles,
                                new BandwidthLimiter(
                                        settings.artifacts().agents().maxBytesPerSecond()),
                                downloads::increment)
                        .handlers());
        handlers.putAll(
                new CommandHandler(
                                new InstallCommands(
                                        new InstallCommands.Server(
                                                url,
                                                platforms,
                                                settings.install().isDevelopment(),
                                                certificateRequired,
                                                updaterKeys(),
                                                this::privateCas),
                                        bundles,
                                        name ->
                                                core.repository()
                                                        .snapshot()
                                                        .current()
                                                        .flatMap(snapshot -> snapshot.fleet(name))
                                                        .flatMap(fleet ->
                                                                others.distributions()
                                                                        .find(
                                                                                fleet.collector()
                                                                                        .distribution()))))
                        .handlers());
    }

    private Optional<String> updaterKeys() {
        return release.flatMap(InstallerRelease::publicKeys)
                .or(() -> packaged.flatMap(InstallerDirectory::publicKeys));
    }

    /** The error names no path, because anonymous callers get it. */
    private Optional<String> privateCas() {
        try {
            return settings.install()
                    .settings()
                    .caFile()
                    .map(CaBundle::readForHosts)
                    .map(CaBundle::pem);
        } catch (TlsFileException unusable) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "the server cannot read the certificates of install.caFile; myriarchd config validate says why");
        }
    }

    private BundleSource source(CacheDirectory directory) {
        if (settings.install().bundles().isPresent()) {
            return new FolderBundles(
                    settings.install().bundles().get(), platforms, directory, (_, _) -> {});
        }
        if (packaged.isPresent()) {
            return new FolderBundles(
                    packaged.get().path(), platforms, directory, packaged.get()::requireTrusted);
        }
        if (release.isEmpty()) {
            LOG.log(
                    Level.INFO,
                    "this server was built from source, and has no installers for new hosts; set install.bundleDir");
            return BundleSource.none();
        }
        InstallerRelease signed = release.get();
        return new ReleaseBundles(
                signed.version(),
                platforms,
                new ListedRelease(
                        ArtifactSource.installers(
                                settings.artifacts(), signed.baseUrl(), core.outbound()),
                        directory,
                        signed.signature(),
                        "v" + signed.version()));
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers;
    }

    @Override
    public void start(JobRunner jobs) {
        if (settings.install().settings().enabled()) {
            jobs.start(Job.everywhere("installers", INTERVAL, this::keepUp));
        }
    }

    private void keepUp() {
        bundles.prepare();
        try {
            bundles.removeOld();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
