package dev.myriarch.app;

import dev.myriarch.audit.pg.AuditLogPg;
import dev.myriarch.auth.pg.PrincipalNamesPg;
import dev.myriarch.base.SemanticVersion;
import dev.myriarch.cluster.BusEvent;
import dev.myriarch.cluster.Job;
import dev.myriarch.cluster.JobRunner;
import dev.myriarch.domain.FleetScope;
import dev.myriarch.gen.Operation;
import dev.myriarch.gen.ReleaseSummaryDto;
import dev.myriarch.gitops.Snapshot;
import dev.myriarch.http.ApiHandler;
import dev.myriarch.metrics.Counter;
import dev.myriarch.metrics.Gauge;
import dev.myriarch.release.CachingComponentLocator;
import dev.myriarch.release.Release;
import dev.myriarch.release.ReleaseSource;
import dev.myriarch.release.ReleaseTracker;
import dev.myriarch.release.api.ReleaseHandlers;
import dev.myriarch.release.io.FolderReleases;
import dev.myriarch.release.io.GithubReleases;
import dev.myriarch.release.pg.ComponentGroupsPg;
import dev.myriarch.release.pg.PendingReleases;
import dev.myriarch.release.pg.ReleaseStorePg;
import dev.myriarch.release.pg.SourceStatePg;
import dev.myriarch.system.pg.KeyValueStorePg;
import dev.myriarch.version.api.FleetsBehind;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Looks for new releases and says what they mean for the fleets. */
final class ReleasesCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    /** How often it is looked whether it is time to ask the source; that is one small read. */
    private static final Duration TICK = Duration.ofMinutes(1);

    private final ServerSettings.Releases settings;
    private final Core core;
    private final Lifecycle lifecycle;
    private final Runnable news;
    private final ReleaseStorePg releases;
    private final SourceStatePg state;
    private final ReleaseTracker tracker;
    private final ReleaseHandlers handlers;
    private final Counter looks;
    private final Gauge newest;

    ReleasesCapability(
            ServerSettings.Releases settings,
            Core core,
            FleetsBehind behind,
            Runnable news,
            Lifecycle lifecycle) {
        this.settings = settings;
        this.core = core;
        this.lifecycle = lifecycle;
        this.news = news;
        releases = new ReleaseStorePg(core.database());
        state = new SourceStatePg(new KeyValueStorePg(core.database(), core.clock()));
        ReleaseSource source = source(settings, core);
        tracker =
                new ReleaseTracker(
                        source,
                        settings.rules(),
                        releases,
                        core.database()
                                .transactions(transaction ->
                                        new ReleaseTracker.Writing(
                                                new ReleaseStorePg(transaction),
                                                new PendingReleases(
                                                        new KeyValueStorePg(
                                                                transaction, core.clock())))),
                        state,
                        core.clock(),
                        this::tell);
        handlers =
                new ReleaseHandlers(
                        new ReleaseHandlers.Stores(
                                releases, state, new PrincipalNamesPg(core.database())::find),
                        new ReleaseHandlers.Fleets(
                                new ComponentGroupsPg(core.database()),
                                new CachingComponentLocator(
                                        new ComponentSourceLocator(
                                                core.stores().inventory().agents(),
                                                core.repository().assignment()),
                                        () ->
                                                core.repository()
                                                        .snapshot()
                                                        .current()
                                                        .map(Snapshot::revision)),
                                (release, scope) -> behind(behind, release, scope)),
                        new ReleaseHandlers.Source(settings.enabled(), source.name()),
                        core.database()
                                .transactions(transaction ->
                                        new ReleaseHandlers.Writing(
                                                new ReleaseStorePg(transaction),
                                                new AuditLogPg(transaction))),
                        core.bus(),
                        core.clock());
        looks =
                core.metrics()
                        .counter(
                                "myriarch_release_polls_total",
                                "Release checks by result (read, unchanged, failed).",
                                "result");
        newest =
                core.metrics()
                        .gauge(
                                "myriarch_release_latest_info",
                                "1 for the latest stable release of each distribution; leader only.",
                                "distribution",
                                "version");
    }

    private static ReleaseSource source(ServerSettings.Releases settings, Core core) {
        GithubReleases.Settings github = settings.github();
        return settings.folder()
                .<ReleaseSource>map(
                        folder -> new FolderReleases(folder, github.core(), github.contrib()))
                .orElseGet(() -> new GithubReleases(github, core.outbound().http(), core.clock()));
    }

    private static ReleaseHandlers.Behind behind(
            FleetsBehind fleets, Release release, FleetScope scope) {
        List<FleetsBehind.Behind> behind = fleets.of(release, scope);
        return new ReleaseHandlers.Behind(
                behind.stream().map(FleetsBehind.Behind::fleet).toList(),
                behind.stream().mapToLong(each -> each.fleet().agents()).sum(),
                behind.stream().map(FleetsBehind.Behind::updatable).toList());
    }

    Optional<ReleaseSummaryDto> latestCollector(SemanticVersion version) {
        return handlers.summaryOfLatest(AgentsCapability.DISTRIBUTION, version);
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        return handlers.handlers();
    }

    @Override
    public void start(JobRunner jobs) {
        if (!settings.enabled()) {
            return;
        }
        AtomicBoolean isAsked = new AtomicBoolean();
        JobRunner.Started look =
                jobs.start(Job.onLeader("releases", TICK, () -> look(isAsked.getAndSet(false))));
        lifecycle.add(
                "release requests",
                core.bus()
                        .subscribe(
                                "release-requests",
                                BusEvent::isRare,
                                event -> {
                                    if (event instanceof BusEvent.ReleasesRequested) {
                                        isAsked.set(true);
                                        look.runNow();
                                    }
                                }));
        core.leadership()
                .onChange(() -> {
                    if (!core.leadership().isLeader()) {
                        newest.replaceAll(Map.of());
                    }
                });
    }

    private void look(boolean isAsked) {
        ReleaseTracker.Outcome outcome = tracker.look(isAsked);
        Map<List<String>, Double> versions = new HashMap<>();
        for (String distribution : settings.rules().distributions()) {
            releases.newestStable(distribution)
                    .ifPresent(version ->
                            versions.put(List.of(distribution, version.toString()), 1.0));
        }
        newest.replaceAll(core.leadership().isLeader() ? versions : Map.of());
        if (outcome != ReleaseTracker.Outcome.NOT_DUE) {
            looks.increment(outcome.name().toLowerCase(Locale.ROOT));
        }
        if (outcome == ReleaseTracker.Outcome.FAILED) {
            LOG.log(
                    Level.WARNING,
                    "cannot check for new releases: {0}",
                    state.load().problem().orElse(""));
        }
    }

    private void tell(Release release) {
        LOG.log(Level.INFO, "release {0} of {1} is out", release.version(), release.distribution());
        core.bus()
                .publish(
                        new BusEvent.ReleaseChanged(
                                release.distribution(), release.version().toString()));
        news.run();
    }
}
