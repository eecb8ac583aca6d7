package dev.myriarch.distribution.release.api;

import dev.myriarch.distribution.release.ChangeImpact;
import dev.myriarch.distribution.release.ComponentLocator;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.Release.ChangeKind;
import dev.myriarch.distribution.release.ReleaseStore;
import dev.myriarch.distribution.release.SourceState;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Transactions;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiRequest;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditLog;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.gen.ActionAcceptedDto;
import dev.myriarch.platform.gen.FleetBehindDto;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.Query;
import dev.myriarch.platform.gen.ReleaseChangeDto;
import dev.myriarch.platform.gen.ReleaseDetailDto;
import dev.myriarch.platform.gen.ReleaseSummaryDto;
import dev.myriarch.platform.gen.ReleaseSummaryPageDto;
import dev.myriarch.platform.gen.UpdatableFleetDto;
import dev.myriarch.platform.gen.VersionComparisonDto;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Answers requests about releases, their effect on the fleets, and outdated fleets. Thread-safe.
 */
public final class ReleaseHandlers {
    private final Stores stores;
    private final Fleets fleets;
    private final Sources sources;
    private final Transactions<Writing> transactions;
    private final EventBus bus;
    private final InstantSource clock;

    /**
     * What it reads.
     *
     * @param names of principals by their references, without those who are gone
     */
    public record Stores(ReleaseStore releases, Function<Set<String>, Map<String, String>> names) {}

    /** What an action writes to, all or nothing. */
    public record Writing(ReleaseStore releases, AuditLog audit) {}

    /**
     * Where releases are looked for.
     *
     * @param name for people
     */
    public record Source(boolean enabled, String name, SourceState.Store state) {}

    /**
     * @param declared by the name of the distribution
     */
    public record Sources(Source upstream, Map<String, Source> declared) {
        Source of(String distribution) {
            return declared.getOrDefault(distribution, upstream);
        }

        List<String> enabled() {
            return Stream.concat(Stream.of(upstream), declared.values().stream())
                    .filter(Source::enabled)
                    .map(Source::name)
                    .toList();
        }
    }

    /** Fleets that do not have a version yet. */
    public record Behind(
            List<FleetBehindDto> fleets, long agents, List<UpdatableFleetDto> updatable) {}

    /** Facts about the fleets that releases are compared with. */
    public record Fleets(
            ChangeImpact.Groups groups,
            ComponentLocator places,
            BiFunction<Release, FleetScope, Behind> behind) {}

    public ReleaseHandlers(
            Stores stores,
            Fleets fleets,
            Sources sources,
            Transactions<Writing> transactions,
            EventBus bus,
            InstantSource clock) {
        this.stores = stores;
        this.fleets = fleets;
        this.sources = sources;
        this.transactions = transactions;
        this.bus = bus;
        this.clock = clock;
    }

    public Map<Operation, ApiHandler> handlers() {
        return Map.of(
                Operation.LIST_RELEASES,
                this::list,
                Operation.GET_LATEST_RELEASE,
                this::latest,
                Operation.GET_RELEASE,
                this::get,
                Operation.COMPARE_VERSIONS,
                this::compare,
                Operation.REFRESH_RELEASES,
                this::refresh,
                Operation.ACKNOWLEDGE_RELEASE,
                this::acknowledge);
    }

    private ApiResponse list(ApiRequest request) {
        Query query = request.required(Query.class);
        String distribution = query.text("distribution").orElseThrow();
        boolean all = query.text("includePrerelease").filter("true"::equals).isPresent();
        int limit = query.integer("limit");
        int offset = query.integer("offset");
        Optional<SemanticVersion> newest = stores.releases().newestStable(distribution);
        List<Release> releases =
                stores.releases().list(distribution).stream()
                        .filter(release -> all || !release.isPrerelease())
                        .toList();
        return ApiResponse.json(
                new ReleaseSummaryPageDto(
                                releases.stream()
                                        .skip(offset)
                                        .limit(limit)
                                        .map(release ->
                                                ReleaseBodies.summary(
                                                        release, isNewest(release, newest)))
                                        .toList(),
                                releases.size(),
                                limit,
                                offset,
                                ReleaseBodies.source(
                                        sources.of(distribution),
                                        sources.of(distribution).state().load()))
                        .toValue());
    }

    /** The release that the caller knows to be the latest, as lists show it. */
    public Optional<ReleaseSummaryDto> summaryOfLatest(
            String distribution, SemanticVersion version) {
        return stores.releases()
                .find(distribution, version)
                .map(release -> ReleaseBodies.summary(release, true));
    }

    private static boolean isNewest(Release release, Optional<SemanticVersion> newest) {
        return newest.filter(release.version()::equals).isPresent();
    }

    private ApiResponse latest(ApiRequest request) {
        String distribution = request.required(Query.class).text("distribution").orElseThrow();
        Release newest =
                stores.releases()
                        .newestStable(distribution)
                        .flatMap(version -> stores.releases().find(distribution, version))
                        .orElseThrow(() -> noneKnown(distribution));
        return ApiResponse.json(detail(newest, Optional.empty(), scope(request)).toValue());
    }

    private MyriarchException noneKnown(String distribution) {
        return new MyriarchException(
                ErrorCode.NOT_FOUND,
                "no release of %s is known%s"
                        .formatted(
                                distribution,
                                sources.of(distribution)
                                        .state()
                                        .load()
                                        .problem()
                                        .map(why -> ": " + why)
                                        .orElse("")));
    }

    private static FleetScope scope(ApiRequest request) {
        return request.required(Principal.class).fleets();
    }

    private ApiResponse get(ApiRequest request) {
        return ApiResponse.json(
                stores.releases()
                        .findWithdrawn(
                                request.path("distribution"), version(request.path("version")))
                        .map(each -> detail(each.release(), Optional.of(each.at()), scope(request)))
                        .orElseGet(() -> detail(find(request), Optional.empty(), scope(request)))
                        .toValue());
    }

    private Release find(ApiRequest request) {
        String distribution = request.path("distribution");
        SemanticVersion version = version(request.path("version"));
        return stores.releases()
                .find(distribution, version)
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND,
                                "no release %s of %s is known".formatted(version, distribution)));
    }

    private static SemanticVersion version(String text) {
        return SemanticVersion.parseStrict(text)
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.BAD_REQUEST,
                                "a version must have the form 0.162.0, without v"));
    }

    private ReleaseBodies.Impacts impacts(List<Release> releases, FleetScope scope) {
        return new ReleaseBodies.Impacts(
                releases,
                new ChangeImpact(
                        fleets.groups().all().stream()
                                .filter(group -> scope.sees(group.fleet()))
                                .toList()),
                fleets.places());
    }

    private ReleaseDetailDto detail(
            Release release, Optional<Instant> withdrawnAt, FleetScope scope) {
        Behind behind =
                withdrawnAt.isPresent()
                        ? new Behind(List.of(), 0, List.of())
                        : fleets.behind().apply(release, scope);
        return ReleaseDetailDto.withRelease(
                        ReleaseBodies.release(
                                release, impacts(List.of(release), scope), names(release)))
                .isLatest(isNewest(release, stores.releases().newestStable(release.distribution())))
                .fleetsBehind(behind.fleets())
                .agentsBehind(behind.agents())
                .gitopsSnippet(
                        """
                        spec:
                          collector:
                            version: "%s"
                        """
                                .formatted(release.version()))
                .updatableFleets(behind.updatable())
                .withdrawnAt(withdrawnAt);
    }

    private Map<String, String> names(Release release) {
        return release.acknowledged()
                .map(each -> stores.names().apply(Set.of(each.by())))
                .orElse(Map.of());
    }

    private ApiResponse compare(ApiRequest request) {
        Query query = request.required(Query.class);
        String distribution = query.text("distribution").orElseThrow();
        SemanticVersion from = version(query.text("from").orElseThrow());
        SemanticVersion to = version(query.text("to").orElseThrow());
        if (from.compareTo(to) > 0) {
            throw new MyriarchException(ErrorCode.BAD_REQUEST, "from must be the older version");
        }
        List<Release> between =
                stores.releases().between(distribution, from, to).stream()
                        .filter(release -> !release.isPrerelease() || release.version().equals(to))
                        .toList();
        ReleaseBodies.Impacts impacts = impacts(between, scope(request));
        return ApiResponse.json(
                VersionComparisonDto.withDistribution(distribution)
                        .from(from.toString())
                        .to(to.toString())
                        .versions(between.stream().map(each -> each.version().toString()).toList())
                        .breakingChanges(changes(between, impacts, ChangeKind.BREAKING))
                        .deprecations(changes(between, impacts, ChangeKind.DEPRECATION))
                        .problems(
                                between.stream()
                                        .flatMap(each -> each.changelogProblem().stream())
                                        .distinct()
                                        .toList())
                        .toValue());
    }

    private static List<ReleaseChangeDto> changes(
            List<Release> releases, ReleaseBodies.Impacts impacts, ChangeKind kind) {
        return releases.stream().flatMap(each -> impacts.of(each, kind).stream()).toList();
    }

    /** The leader looks, wherever it is; the answer does not wait for it. */
    private ApiResponse refresh(ApiRequest request) {
        if (sources.enabled().isEmpty()) {
            throw new MyriarchException(
                    ErrorCode.PRECONDITION_FAILED,
                    "release checks are off: releases.enabled is false");
        }
        bus.publish(new BusEvent.ReleasesRequested());
        return ApiResponse.json(
                202,
                new ActionAcceptedDto(
                                true,
                                Optional.of(
                                        "checking %s now"
                                                .formatted(String.join(", ", sources.enabled()))))
                        .toValue());
    }

    private ApiResponse acknowledge(ApiRequest request) {
        Release release = find(request);
        String by = request.required(Principal.class).reference();
        transactions.run(writing -> {
            boolean isFirst =
                    writing.releases()
                            .acknowledge(
                                    release.distribution(), release.version(), by, clock.instant());
            if (isFirst) {
                writing.audit()
                        .record(
                                AuditAction.ACKNOWLEDGE_RELEASE.event(
                                        clock.instant(),
                                        by,
                                        release.distribution() + " " + release.version(),
                                        true,
                                        Value.emptyMapping()));
            }
            return isFirst;
        });
        bus.publish(
                new BusEvent.ReleaseChanged(release.distribution(), release.version().toString()));
        Release now = find(request);
        return ApiResponse.json(
                ReleaseBodies.release(now, impacts(List.of(now), scope(request)), names(now))
                        .toValue());
    }
}
