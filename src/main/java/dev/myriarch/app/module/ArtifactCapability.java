package dev.myriarch.app.module;

import dev.myriarch.app.observe.RelayGauges;
import dev.myriarch.app.serverconfig.ArtifactsConfig;
import dev.myriarch.app.serverconfig.InstallConfig;
import dev.myriarch.app.settings.ArtifactSource;
import dev.myriarch.app.settings.DistributionSources;
import dev.myriarch.app.settings.InstallerRelease;
import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.executor.RequiredArtifacts;
import dev.myriarch.delivery.version.pg.MemberVersionsPg;
import dev.myriarch.distribution.artifact.Artifact;
import dev.myriarch.distribution.artifact.ArtifactId;
import dev.myriarch.distribution.artifact.Distribution;
import dev.myriarch.distribution.artifact.Distributions;
import dev.myriarch.distribution.artifact.DownloadTokens;
import dev.myriarch.distribution.artifact.HostGrants;
import dev.myriarch.distribution.artifact.Preparation;
import dev.myriarch.distribution.artifact.api.ArtifactHandlers;
import dev.myriarch.distribution.artifact.api.DownloadHandler;
import dev.myriarch.distribution.artifact.api.RelayHandlers;
import dev.myriarch.distribution.artifact.api.TufMirrorHandler;
import dev.myriarch.distribution.artifact.io.ArtifactCache;
import dev.myriarch.distribution.artifact.io.ComponentLists;
import dev.myriarch.distribution.artifact.io.Fetchers;
import dev.myriarch.distribution.artifact.pg.ArtifactStorePg;
import dev.myriarch.distribution.artifact.pg.PackageOfferStorePg;
import dev.myriarch.distribution.artifact.pg.RelayStorePg;
import dev.myriarch.distribution.release.ReleaseSource;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.files.CacheDirectory;
import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.sigstore.RefreshingTrustedRoot;
import dev.myriarch.lib.sigstore.TrustedRoot;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.EnrollmentTokenStorePg;
import dev.myriarch.platform.auth.pg.HostCredentialStorePg;
import dev.myriarch.platform.auth.token.Credential;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.gen.Operation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Fetches artifacts ahead of time and serves them to updaters. */
public final class ArtifactCapability implements Capability {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration TUF_MIRROR = Duration.ofHours(1);
    private static final Duration GAUGES = Duration.ofSeconds(30);

    private final ArtifactsConfig settings;
    private final Core core;
    private final Lifecycle lifecycle;
    private final ArtifactStorePg store;
    private final TrustedRoot trustedRoot;
    private final ArtifactCache cache;
    private final Distributions distributions;
    private final Map<String, ReleaseSource> releaseIndexes;
    private final ComponentLists componentLists;
    private final RequiredArtifacts required;
    private final ArtifactHandlers handlers;
    private final HostGrants grants;
    private final DownloadHandler downloads;
    private final RelayHandlers relays;
    private final RelayGauges relayGauges;

    public ArtifactCapability(ServerSettings settings, Core core, Lifecycle lifecycle) {
        this.settings = settings.artifacts();
        this.core = core;
        this.lifecycle = lifecycle;
        this.store = new ArtifactStorePg(core.database());
        CacheDirectory directory =
                lifecycle.add("files of artifacts", ArtifactSource.folder(this.settings));
        this.trustedRoot =
                ArtifactSource.trustedRoot(this.settings, directory, core.outbound(), core.clock());
        Counter results =
                core.metrics()
                        .counter(
                                "myriarch_artifact_downloads_total",
                                "Releases that this replica fetched, by result (ready, refused,"
                                        + " failed).",
                                "result");
        List.of("ready", "refused", "failed").forEach(results::begin);
        DistributionSources sources =
                new DistributionSources(this.settings, settings.distributions(), core.outbound());
        Fetchers collectors = sources.fetchers(directory, trustedRoot);
        Fetchers fetchers =
                InstallerRelease.of(settings.install().settings(), trustedRoot)
                        .map(release -> sources.updaters(release, directory))
                        .or(() ->
                                ArtifactSource.packagedInstallers(settings.install().settings())
                                        .flatMap(packaged -> packaged.updaters(directory)))
                        .map(collectors::withUpdaters)
                        .orElse(collectors);
        this.distributions = fetchers.distributions();
        this.releaseIndexes = sources.indexes(distributions);
        this.componentLists =
                lifecycle.add(
                        "component lists",
                        new ComponentLists(
                                fetchers,
                                new KeyValueStorePg(core.database(), core.clock()),
                                core.clock()));
        this.cache =
                lifecycle.add(
                        "downloads of artifacts",
                        new ArtifactCache(
                                store,
                                fetchers,
                                directory,
                                this.settings.cache().maxConcurrentDownloads(),
                                core.clock(),
                                results::increment));
        this.required =
                new RequiredArtifacts(
                        core.repository().snapshot(),
                        core.versions().targets(),
                        new MemberVersionsPg(core.database()),
                        this.settings.prefetchPlatforms());
        this.handlers =
                new ArtifactHandlers(
                        core.database()
                                .transactions(transaction ->
                                        new ArtifactHandlers.Stores(
                                                new ArtifactStorePg(transaction),
                                                new AuditLogPg(transaction))),
                        cache,
                        required,
                        distributions,
                        core.clock());
        DownloadTokens tokens = DownloadKey.tokens(settings.agents().downloads(), core);
        InstallConfig install = settings.install().settings();
        this.grants = grants(tokens, install.grantTtl(), core);
        this.downloads =
                new DownloadHandler(
                        tokens,
                        new PackageOfferStorePg(core.database()),
                        updater -> isRevoked(core, updater),
                        Optional.of(grants).filter(_ -> install.enabled()),
                        store,
                        cache,
                        new BandwidthLimiter(this.settings.agents().maxBytesPerSecond()),
                        core.clock());
        RelayStorePg relayStore = new RelayStorePg(core.database());
        this.relays = new RelayHandlers(relayStore, store, SiteRelays.rule(this.settings.relays()));
        this.relayGauges = new RelayGauges(relayStore, core.leadership(), core.metrics());
    }

    /** An offer, and so its download token, outlasts the revocation of a host or its token. */
    private static boolean isRevoked(Core core, AgentId updater) {
        return core.stores().inventory().agents().find(updater).filter(Agent::isRevoked).isPresent()
                || new HostCredentialStorePg(core.database())
                        .ofAgents(List.of(updater)).values().stream().anyMatch(Credential::revoked);
    }

    /** The database says whether a token still counts, and not a cache. */
    private static HostGrants grants(DownloadTokens tokens, Duration lifetime, Core core) {
        EnrollmentTokenStorePg enrollment = new EnrollmentTokenStorePg(core.database());
        return new HostGrants(
                tokens,
                lifetime,
                id ->
                        enrollment.findAll(List.of(id)).stream()
                                .anyMatch(token -> token.isLive(core.clock().instant())));
    }

    /** The tokens with which new hosts load what they install. */
    public HostGrants grants() {
        return grants;
    }

    public TrustedRoot trustedRoot() {
        return trustedRoot;
    }

    public Distributions distributions() {
        return distributions;
    }

    /** The lists of versions of the declared distributions, by name. */
    public Map<String, ReleaseSource> releaseIndexes() {
        return releaseIndexes;
    }

    public ComponentLists componentLists() {
        return componentLists;
    }

    /** Prepares artifacts for executors. */
    public Preparation.Source source() {
        return cache;
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new EnumMap<>(handlers.handlers());
        all.putAll(downloads.handlers());
        all.putAll(relays.handlers());
        all.putAll(
                new TufMirrorHandler(path ->
                        trustedRoot instanceof RefreshingTrustedRoot followed
                                ? followed.mirrored(path)
                                : Optional.empty())
                        .handlers());
        return all;
    }

    @Override
    public void start(JobRunner jobs) {
        JobRunner.Started prefetch =
                jobs.start(
                        Job.onLeader(
                                "artifact-prefetch",
                                INTERVAL,
                                () -> required.keys().forEach(cache::prepare)));
        jobs.start(Job.everywhere("artifact-eviction", INTERVAL, this::evict));
        jobs.start(Job.everywhere("tuf-mirror", TUF_MIRROR, this::refreshTufMirror));
        jobs.start(Job.onLeader("relay-gauges", GAUGES, relayGauges::refresh));
        lifecycle.add(
                "wanted artifacts",
                core.bus()
                        .subscribe(
                                "artifacts",
                                BusEvent::isRare,
                                event -> {
                                    if (event instanceof BusEvent.GitopsSynced
                                            || event instanceof BusEvent.FleetVersionChanged) {
                                        prefetch.runNow();
                                    }
                                }));
    }

    /** A server that has no signed artifact for hosts does not call Sigstore. */
    private void refreshTufMirror() {
        if (trustedRoot instanceof RefreshingTrustedRoot followed
                && store.list().stream()
                        .anyMatch(each ->
                                each.state() instanceof Artifact.State.Ready
                                        && usesSigstore(each.key().distribution()))) {
            followed.refreshMirror();
        }
    }

    /** The supervisor is verified like the default distribution. */
    private boolean usesSigstore(String name) {
        return distributions
                .find(name)
                .or(() -> distributions.find(DistributionNames.DEFAULT))
                .filter(each -> each.verification() == Distribution.Verification.SIGSTORE)
                .isPresent();
    }

    private void evict() {
        Set<ArtifactId> needed = new HashSet<>(store.offered());
        for (Artifact.Key key : required.keys()) {
            store.find(key).map(Artifact::id).ifPresent(needed::add);
        }
        try {
            cache.evict(needed, settings.cache().maxCacheBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
