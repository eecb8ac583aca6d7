package dev.myriarch.delivery.version;

import dev.myriarch.delivery.version.ChoiceRules.Refusal;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.distribution.release.Release.ChangeKind;
import dev.myriarch.lib.base.SemanticVersion;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A version that somebody may want to choose for a fleet.
 *
 * @param refusal why it cannot be chosen; empty when it can
 * @param release what is known of it
 * @param isLatest whether it is the newest release without a prerelease
 * @param agents collectors that would change
 * @param breaking changes on the way to it that break something, as far as they are known
 * @param deprecations the same for what will break one day
 */
public record VersionOption(
        SemanticVersion version,
        Optional<Refusal> refusal,
        Optional<Release> release,
        boolean isLatest,
        boolean isDowngrade,
        long agents,
        List<Release.Change> breaking,
        long deprecations,
        boolean changelogMissing) {
    /** The newest first. */
    public static List<VersionOption> of(FleetState state) {
        Optional<SemanticVersion> latest = latest(state);
        return candidates(state).descendingSet().stream()
                .map(version -> option(state, version, latest.filter(version::equals).isPresent()))
                .toList();
    }

    private static NavigableSet<SemanticVersion> candidates(FleetState state) {
        var selection = state.fleet().updates().selection();
        NavigableSet<SemanticVersion> candidates =
                new TreeSet<>(
                        Comparator.<SemanticVersion>naturalOrder()
                                .thenComparing(SemanticVersion::metadata));
        if (selection.enabled()) {
            state.releases().stream()
                    .map(Release::version)
                    .filter(version -> !version.isPrerelease() && selection.allows(version))
                    .forEach(candidates::add);
            candidates.addAll(selection.versions());
        }
        state.fleet().collector().version().ifPresent(candidates::add);
        state.target().selection().map(VersionSelection::version).ifPresent(candidates::add);
        return candidates;
    }

    private static VersionOption option(
            FleetState state, SemanticVersion version, boolean isLatest) {
        return new VersionOption(
                version,
                ChoiceRules.refusal(state, version),
                state.releases().stream()
                        .filter(each -> each.version().equals(version))
                        .findFirst(),
                isLatest,
                ChoiceRules.isDowngrade(state, version),
                state.members().stream()
                        .filter(each -> !isSame(each.version(), version))
                        .mapToLong(FleetState.Members::agents)
                        .sum(),
                changes(state, version, ChangeKind.BREAKING),
                changes(state, version, ChangeKind.DEPRECATION).size(),
                onTheWay(state, version).anyMatch(each -> each.changelogProblem().isPresent()));
    }

    private static boolean isSame(String reported, SemanticVersion version) {
        return SemanticVersion.parse(reported).filter(version::equals).isPresent();
    }

    private static Optional<SemanticVersion> latest(FleetState state) {
        return state.releases().stream()
                .filter(release -> !release.isPrerelease() && !release.assets().isEmpty())
                .map(Release::version)
                .max(Comparator.naturalOrder());
    }

    private static List<Release.Change> changes(
            FleetState state, SemanticVersion version, ChangeKind kind) {
        return onTheWay(state, version).flatMap(each -> each.changes(kind).stream()).toList();
    }

    /** The releases after the fleet's present version, up to this one. */
    private static Stream<Release> onTheWay(FleetState state, SemanticVersion version) {
        Optional<SemanticVersion> start = state.start();
        return state.releases().stream()
                .filter(each -> each.version().compareTo(version) <= 0)
                .filter(each ->
                        start.filter(from -> each.version().compareTo(from) > 0).isPresent());
    }
}
