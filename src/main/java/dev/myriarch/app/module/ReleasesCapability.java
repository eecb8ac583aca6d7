package dev.myriarch.app.module;

import dev.myriarch.app.settings.ServerSettings;
import dev.myriarch.delivery.rollout.api.FleetsBehind;
import dev.myriarch.distribution.release.CachingComponentLocator;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.ReleaseSource;
import dev.myriarch.distribution.release.ReleaseTracker;
import dev.myriarch.distribution.release.SourceState;
import dev.myriarch.distribution.release.api.AgentReleaseHandler;
import dev.myriarch.distribution.release.api.ReleaseHandlers;
import dev.myriarch.distribution.release.io.ComponentSourceLocator;
import dev.myriarch.distribution.release.io.FolderReleases;
import dev.myriarch.distribution.release.io.GithubReleases;
import dev.myriarch.distribution.release.pg.ComponentGroupsPg;
import dev.myriarch.distribution.release.pg.PendingReleases;
import dev.myriarch.distribution.release.pg.ReleaseStorePg;
import dev.myriarch.distribution.release.pg.SourceStatePg;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.Gauge;
import dev.myriarch.platform.audit.pg.AuditLogPg;
import dev.myriarch.platform.auth.pg.PrincipalNamesPg;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.Job;
import dev.myriarch.platform.cluster.JobRunner;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.ReleaseSummaryDto;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Looks for new releases and says what they mean for the fleets. */
public final class ReleasesCapability implements Capability {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    /** How often it is looked whether it is time to ask the source; that is one small read. */
    private static final Duration TICK = Duration.ofMinutes(1);

    private final ServerSettings.Releases settings;
    private final Core core;
    private final Lifecycle lifecycle;
    private final Runnable news;
    private final ReleaseStorePg releases;
    private final Feed upstream;
    private final Map<String, Feed> declared = new TreeMap<>();
    private final ReleaseHandlers handlers;
    private final Counter looks;
    private final Gauge newest;

    /** The feeds that this process has checked or found not due. */
    private final Set<Feed> seenFeeds = ConcurrentHashMap.newKeySet();

    /** A source of releases, and how its last checks went. */
    private record Feed(ReleaseSource source, SourceState.Store state) {
        ReleaseHandlers.Source shown(boolean enabled) {
            return new ReleaseHandlers.Source(enabled, source.name(), state);
        }

        Optional<String> problem() {
            return state.load().problem();
        }
    }

    /**
     * @param indexes the lists of versions of the declared distributions, by name
     */
    public ReleasesCapability(
            ServerSettings.Releases settings,
            Map<String, ReleaseSource> indexes,
            Core core,
            FleetsBehind behind,
            Runnable news,
            Lifecycle lifecycle) {
        this.settings = settings;
        this.core = core;
        this.lifecycle = lifecycle;
        this.news = news;
        releases = new ReleaseStorePg(core.database());
        KeyValueStorePg values = new KeyValueStorePg(core.database(), core.clock());
        upstream = new Feed(source(settings, core), new SourceStatePg(values));
        Map<String, ReleaseHandlers.Source> shown = new TreeMap<>();
        indexes.forEach((name, index) ->
                declared.put(name, new Feed(index, new SourceStatePg(values, name))));
        declared.forEach((name, feed) -> shown.put(name, feed.shown(true)));
        handlers =
                new ReleaseHandlers(
                        new ReleaseHandlers.Stores(
                                releases, new PrincipalNamesPg(core.database())::find),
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
                        new ReleaseHandlers.Sources(upstream.shown(settings.enabled()), shown),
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
        return handlers.summaryOfLatest(DistributionNames.DEFAULT, version);
    }

    /** Why the server may lack published releases of a distribution. */
    public Optional<String> listProblem(String distribution) {
        if (!settings.enabled() && !declared.containsKey(distribution)) {
            return Optional.of("the server does not check for releases: releases.enabled is false");
        }
        return declared.getOrDefault(distribution, upstream)
                .problem()
                .map(cause -> "the server's last release check failed: " + cause);
    }

    @Override
    public Map<Operation, ApiHandler> handlers() {
        Map<Operation, ApiHandler> all = new HashMap<>(handlers.handlers());
        all.put(
                Operation.GET_AGENT_RELEASES,
                new AgentReleaseHandler(
                                core.stores().inventory().agents(),
                                releases,
                                DistributionNames.DEFAULT)
                        ::get);
        return all;
    }

    @Override
    public void start(JobRunner jobs) {
        if (!settings.enabled() && declared.isEmpty()) {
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
                                    } else if (event instanceof BusEvent.GitopsSynced) {
                                        // A fleet may have got a distribution that is not tracked
                                        // yet.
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
        ReleaseTracker.Rules rules = settings.rules();
        List<String> tracked = new ArrayList<>(declared.keySet());
        declared.forEach((name, feed) ->
                look(
                        feed,
                        new ReleaseTracker.Rules(
                                List.of(name),
                                rules.includePrereleases(),
                                Optional.empty(),
                                rules.interval()),
                        isAsked));
        if (settings.enabled()) {
            List<String> names = upstreamDistributions();
            tracked.addAll(names);
            look(
                    upstream,
                    new ReleaseTracker.Rules(
                            names,
                            rules.includePrereleases(),
                            rules.minVersion(),
                            rules.interval()),
                    isAsked);
        }
        Map<List<String>, Double> versions = new HashMap<>();
        for (String distribution : tracked) {
            releases.newestStable(distribution)
                    .ifPresent(version ->
                            versions.put(List.of(distribution, version.toString()), 1.0));
        }
        newest.replaceAll(core.leadership().isLeader() ? versions : Map.of());
    }

    /** Those of the settings, and the built-in ones that fleets use. */
    private List<String> upstreamDistributions() {
        Stream<String> used =
                core.repository().snapshot().current().stream()
                        .flatMap(snapshot -> snapshot.fleets().stream())
                        .map(fleet -> fleet.collector().distribution())
                        .filter(name ->
                                DistributionNames.UPSTREAM.contains(name)
                                        && !name.equals(DistributionNames.DEFAULT))
                        .sorted();
        return Stream.concat(settings.rules().distributions().stream(), used)
                .distinct()
                .filter(name -> !declared.containsKey(name))
                .toList();
    }

    private void look(Feed feed, ReleaseTracker.Rules rules, boolean isAsked) {
        // A restart often comes with the setting that a failed check lacked, such as a CA or a
        // proxy.
        boolean isRetry = seenFeeds.add(feed) && feed.problem().isPresent();
        ReleaseTracker.Outcome outcome =
                new ReleaseTracker(
                                feed.source(),
                                rules,
                                releases,
                                core.database()
                                        .transactions(transaction ->
                                                new ReleaseTracker.Writing(
                                                        new ReleaseStorePg(transaction),
                                                        new PendingReleases(
                                                                new KeyValueStorePg(
                                                                        transaction,
                                                                        core.clock())))),
                                feed.state(),
                                core.clock(),
                                this::tell)
                        .look(isAsked || isRetry);
        if (outcome != ReleaseTracker.Outcome.NOT_DUE) {
            looks.increment(outcome.name().toLowerCase(Locale.ROOT));
        }
        if (outcome == ReleaseTracker.Outcome.FAILED) {
            LOG.log(Level.WARNING, "cannot check for new releases: {0}", feed.problem().orElse(""));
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
