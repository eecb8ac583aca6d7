package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a live rollout must be superseded because its configuration or version is no
 * longer the fleet's target, or because its waves have to start again.
 *
 * <p>The query {@code FLEETS_COVERED_BY_ROLLOUT} repeats these rules to skip fleets, so a new rule
 * belongs there too.
 */
final class SupersedeRules {
    private SupersedeRules() {}

    /** Why another one has to take its place; empty when it may go on. */
    static Optional<String> why(FleetView view, RolloutView live) {
        return switch (view.kind()) {
            case CONFIG -> config(view, live);
            case VERSION -> version(view, live);
            case SUPERVISOR, UPDATER, CONNECTION, SECRETS -> hostPackage(view, live);
        };
    }

    private static Optional<String> hostPackage(FleetView view, RolloutView live) {
        String name = view.kind().text();
        if (view.goal().isEmpty()) {
            return Optional.of("the fleet no longer has a target for the package " + name);
        }
        return Optional.of(view.goal().get().to())
                .filter(version -> !version.equals(live.rollout().change().to()))
                .map(version -> "the fleet's target is now %s %s".formatted(name, version));
    }

    private static Optional<String> version(FleetView view, RolloutView live) {
        if (view.goal().isEmpty()) {
            return Optional.of("the fleet no longer manages the collector version");
        }
        Goal goal = view.goal().get();
        String distribution = goal.notes().version().distribution();
        String before = VersionNotes.of(live.rollout()).distribution();
        if (!before.isEmpty() && !before.equals(distribution)) {
            return Optional.of("the fleet's distribution is now " + distribution);
        }
        return TargetRefMatcher.isSameVersion(goal.to(), live.rollout().change().to())
                ? Optional.empty()
                : Optional.of("the fleet's target version is now " + goal.to());
    }

    private static Optional<String> config(FleetView view, RolloutView live) {
        Set<TargetStatus> unsettled = live.rollout().unsettled();
        for (TargetView each : live.targets()) {
            if (unsettled.contains(each.target().state().status()) && isOther(view, each)) {
                return Optional.of("the fleet now has a different configuration for these agents");
            }
        }
        return OfflineFleet.hasCanaryAgain(view, live)
                ? Optional.of(
                        "agents that were skipped as offline are back, so the waves start again")
                : Optional.empty();
    }

    private static boolean isOther(FleetView view, TargetView each) {
        return each.agent()
                .filter(agent -> agent.fleet().equals(Optional.of(view.fleet())))
                .flatMap(agent -> agent.wanted().assigned())
                .map(ConfigHash::hex)
                .filter(assigned -> !assigned.equals(each.target().refs().to()))
                .isPresent();
    }
}
