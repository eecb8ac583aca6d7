package dev.myriarch.distribution.release.api;

import dev.myriarch.distribution.release.ChangeImpact;
import dev.myriarch.distribution.release.ChangeImpact.Impact;
import dev.myriarch.distribution.release.ChangeImpact.Use;
import dev.myriarch.distribution.release.ComponentLocator;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.Release.Change;
import dev.myriarch.distribution.release.Release.ChangeKind;
import dev.myriarch.distribution.release.SourceState;
import dev.myriarch.platform.gen.ComponentUseDto;
import dev.myriarch.platform.gen.ReleaseAssetDto;
import dev.myriarch.platform.gen.ReleaseChangeDto;
import dev.myriarch.platform.gen.ReleaseDto;
import dev.myriarch.platform.gen.ReleaseIssueDto;
import dev.myriarch.platform.gen.ReleaseRateLimitDto;
import dev.myriarch.platform.gen.ReleaseSourceDto;
import dev.myriarch.platform.gen.ReleaseSummaryDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns releases into bodies of the API. */
final class ReleaseBodies {
    /** Places in Git that are looked for at most: each takes a rendering. */
    private static final int MOST_PLACES = 50;

    private ReleaseBodies() {}

    /** What a change meets in the fleets, looked up for several releases at once. */
    static final class Impacts {
        private final Map<Change, Impact> impacts;
        private final Map<Use, ComponentLocator.Place> places;

        Impacts(List<Release> releases, ChangeImpact fleets, ComponentLocator finder) {
            impacts =
                    releases.stream()
                            .flatMap(release -> release.changes().stream())
                            .distinct()
                            .collect(Collectors.toMap(change -> change, fleets::of));
            places =
                    finder.of(
                            impacts.values().stream()
                                    .flatMap(impact -> impact.uses().stream())
                                    .distinct()
                                    .limit(MOST_PLACES)
                                    .toList());
        }

        /**
         * The changes that affect the most collectors first, then changes that may affect any
         * collector.
         */
        List<ReleaseChangeDto> of(Release release, ChangeKind kind) {
            return release.changes(kind).stream()
                    .map(change -> change(release, change))
                    .sorted((one, other) -> Long.compare(other.agents(), one.agents()))
                    .toList();
        }

        private ReleaseChangeDto change(Release release, Change change) {
            Impact impact =
                    impacts.getOrDefault(
                            change, new Impact(ChangeImpact.Scope.GENERAL, 0, List.of()));
            return ReleaseChangeDto.withVersion(release.version().toString())
                    .component(change.component())
                    .text(change.text())
                    .issues(
                            change.issues().stream()
                                    .map(number ->
                                            new ReleaseIssueDto(
                                                    number,
                                                    forge(release, change) + "/issues/" + number))
                                    .toList())
                    .scope(impact.scope().text())
                    .agents(impact.agents())
                    .usedBy(impact.uses().stream().map(this::use).toList());
        }

        private ComponentUseDto use(Use use) {
            Optional<ComponentLocator.Place> place = Optional.ofNullable(places.get(use));
            return new ComponentUseDto(
                    use.fleet(),
                    use.component(),
                    use.agents(),
                    place.map(ComponentLocator.Place::file),
                    place.map(ComponentLocator.Place::line));
        }
    }

    /** The repository of a change on the server that the release is on. */
    private static String forge(Release release, Change change) {
        String url = release.publication().url();
        int path = url.indexOf('/', "https://".length());
        String server = path < 0 ? "https://github.com" : url.substring(0, path);
        return server + "/" + change.repository();
    }

    static ReleaseSummaryDto summary(Release release, boolean isLatest) {
        List<Release.Asset> programs = release.programs();
        return ReleaseSummaryDto.withDistribution(release.distribution())
                .version(release.version().toString())
                .prerelease(release.isPrerelease())
                .publishedAt(release.publication().publishedAt())
                .isLatest(isLatest)
                .breakingCount(release.changes(ChangeKind.BREAKING).size())
                .deprecationCount(release.changes(ChangeKind.DEPRECATION).size())
                .changelogProblem(release.changelogProblem())
                .platforms(programs.size())
                .completePlatforms(
                        (int) programs.stream().filter(Release.Asset::isComplete).count())
                .detectedAt(release.foundAt())
                .acknowledgedBy(release.acknowledged().map(Release.Acknowledgement::by))
                .acknowledgedAt(release.acknowledged().map(Release.Acknowledgement::at));
    }

    /**
     * @param names of principals by their references
     */
    static ReleaseDto release(Release release, Impacts impacts, Map<String, String> names) {
        return ReleaseDto.withDistribution(release.distribution())
                .version(release.version().toString())
                .tag(release.publication().tag())
                .publishedAt(release.publication().publishedAt())
                .prerelease(release.isPrerelease())
                .htmlUrl(release.publication().url())
                .breakingChanges(impacts.of(release, ChangeKind.BREAKING))
                .deprecations(impacts.of(release, ChangeKind.DEPRECATION))
                .changelogProblem(release.changelogProblem())
                .assets(release.assets().stream().map(ReleaseBodies::asset).toList())
                .detectedAt(release.foundAt())
                .acknowledgedBy(release.acknowledged().map(Release.Acknowledgement::by))
                .acknowledgedByName(release.acknowledged().map(each -> names.get(each.by())))
                .acknowledgedAt(release.acknowledged().map(Release.Acknowledgement::at));
    }

    private static ReleaseAssetDto asset(Release.Asset asset) {
        return ReleaseAssetDto.withName(asset.name())
                .os(asset.os())
                .arch(asset.arch())
                .format(asset.format())
                .url(asset.url())
                .size(asset.size())
                .hasChecksum(asset.hasChecksum())
                .hasSignature(asset.hasSignature());
    }

    static ReleaseSourceDto source(ReleaseHandlers.Source source, SourceState state) {
        return ReleaseSourceDto.withEnabled(source.enabled())
                .name(source.name())
                .checkedAt(state.triedAt())
                .succeededAt(state.succeededAt())
                .failingSince(state.failingSince())
                .problem(state.problem())
                .nextCheckAt(state.nextAt())
                .rateLimit(
                        state.rateLimit()
                                .map(limit ->
                                        new ReleaseRateLimitDto(
                                                limit.limit(),
                                                limit.remaining(),
                                                limit.resetAt())));
    }
}
