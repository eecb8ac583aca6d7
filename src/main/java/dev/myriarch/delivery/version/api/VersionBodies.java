package dev.myriarch.delivery.version.api;

import dev.myriarch.delivery.version.ChoiceRules;
import dev.myriarch.delivery.version.ChoiceRules.Refusal;
import dev.myriarch.delivery.version.ChoiceRules.Unavailable;
import dev.myriarch.delivery.version.FleetState;
import dev.myriarch.delivery.version.VersionOption;
import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.VersionTarget;
import dev.myriarch.distribution.release.ChangeImpact;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.gen.FleetVersionOptionsDto;
import dev.myriarch.platform.gen.FleetVersionSelectionDto;
import dev.myriarch.platform.gen.FleetVersionTargetDto;
import dev.myriarch.platform.gen.PlatformCountDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.VersionOptionDto;
import dev.myriarch.platform.gen.VersionSelectionSpecDto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The version of a fleet, and what it could be, as the API shows them. */
public final class VersionBodies {
    private VersionBodies() {}

    /**
     * @param impact of changes on this fleet
     * @param names of principals by their references
     */
    public static FleetVersionOptionsDto options(
            FleetState state,
            ChangeImpact impact,
            Optional<RolloutSummaryDto> rollout,
            Map<String, String> names) {
        Fleet fleet = state.fleet();
        Optional<Unavailable> unavailable = ChoiceRules.obstacle(state);
        return FleetVersionOptionsDto.withFleet(fleet.name())
                .distribution(fleet.collector().distribution())
                .allowed(unavailable.isEmpty())
                .notAllowedCode(unavailable.map(each -> each.obstacle().code()))
                .notAllowedReason(unavailable.map(Unavailable::text))
                .target(target(fleet, state.target(), names))
                .executor(fleet.updates().executor().text())
                .versionPolicy(
                        fleet.updates()
                                .selection()
                                .rolloutPolicy()
                                .orElse(fleet.updates().versionPolicy()))
                .activeRollout(rollout)
                .options(
                        VersionOption.of(state).stream()
                                .map(each -> option(state, each, impact))
                                .toList())
                .platforms(platforms(state));
    }

    private static VersionOptionDto option(
            FleetState state, VersionOption option, ChangeImpact impact) {
        SemanticVersion version = option.version();
        return VersionOptionDto.withVersion(version.toString())
                .selectable(option.refusal().isEmpty())
                .reasonCode(option.refusal().map(each -> each.reason().code()))
                .reason(option.refusal().map(Refusal::text))
                .known(option.release().isPresent())
                .prerelease(version.isPrerelease())
                .isLatest(option.isLatest())
                .isCurrentTarget(state.target().version().filter(version::equals).isPresent())
                .isGitVersion(
                        state.fleet().collector().version().filter(version::equals).isPresent())
                .isDowngrade(option.isDowngrade())
                .publishedAt(option.release().map(each -> each.publication().publishedAt()))
                .agentsToUpdate(option.agents())
                .breakingCount(option.breaking().size())
                .breakingUsedCount(
                        option.breaking().stream()
                                .filter(each -> impact.of(each).agents() > 0)
                                .count())
                .deprecationCount(option.deprecations())
                .changelogMissing(Optional.of(option.changelogMissing()));
    }

    private static List<PlatformCountDto> platforms(FleetState state) {
        Map<String, PlatformCountDto> platforms = new TreeMap<>();
        for (FleetState.Members each : state.members()) {
            platforms.merge(
                    each.os() + "/" + each.arch(),
                    new PlatformCountDto(each.os(), each.arch(), each.agents()),
                    (one, other) ->
                            new PlatformCountDto(
                                    one.os(), one.arch(), one.agents() + other.agents()));
        }
        return List.copyOf(platforms.values());
    }

    public static FleetVersionTargetDto target(FleetState state) {
        return target(state.fleet(), state.target());
    }

    /** The version that a fleet is to have, and who says so. */
    public static FleetVersionTargetDto target(Fleet fleet, VersionTarget target) {
        return target(fleet, target, Map.of());
    }

    private static FleetVersionTargetDto target(
            Fleet fleet, VersionTarget target, Map<String, String> names) {
        Fleet.Selection frame = fleet.updates().selection();
        return FleetVersionTargetDto.withVersion(target.version().map(SemanticVersion::toString))
                .source(target.source().text())
                .gitVersion(fleet.collector().version().map(SemanticVersion::toString))
                .selectionEnabled(frame.enabled())
                .frame(frame.enabled() ? Optional.of(frame(frame)) : Optional.empty())
                .selection(target.selection().map(each -> selection(each, names)));
    }

    private static VersionSelectionSpecDto frame(Fleet.Selection frame) {
        return VersionSelectionSpecDto.withEnabled(frame.enabled())
                .versionRange(frame.range().map(Object::toString))
                .versions(
                        frame.versions().isEmpty()
                                ? Optional.empty()
                                : Optional.of(
                                        frame.versions().stream()
                                                .map(SemanticVersion::toString)
                                                .toList()))
                .allowDowngrade(frame.allowDowngrade())
                .requireReason(frame.requireReason())
                .rolloutPolicy(frame.rolloutPolicy());
    }

    private static FleetVersionSelectionDto selection(
            VersionSelection selection, Map<String, String> names) {
        return FleetVersionSelectionDto.withFleet(selection.fleet())
                .version(selection.version().toString())
                .state(selection.invalid().isPresent() ? "invalidated" : "active")
                .stateReason(selection.invalid().map(VersionSelection.Invalid::reason))
                .gitVersion(selection.gitTarget().map(SemanticVersion::toString))
                .gitCommit(Optional.of(selection.revision()))
                .selectedBy(selection.choice().by())
                .selectedByName(Optional.ofNullable(names.get(selection.choice().by())))
                .selectedAt(selection.choice().at())
                .reason(Optional.of(selection.choice().reason()).filter(text -> !text.isEmpty()))
                .rolloutId(selection.planned().flatMap(VersionSelection.Planned::rollout))
                .plannedAt(selection.planned().map(VersionSelection.Planned::at));
    }
}
