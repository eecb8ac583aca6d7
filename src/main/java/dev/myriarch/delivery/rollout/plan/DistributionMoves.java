package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.VersionRef;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.lib.base.names.DistributionNames;
import java.util.List;

/**
 * Decides which agents a version rollout moves to another distribution. An updater knows what it
 * has installed. A collector's {@code service.name} is only a hint, because users set it freely, so
 * it counts only without an updater's report, and if Git has named that distribution for the fleet
 * before. Pure.
 */
final class DistributionMoves {
    private DistributionMoves() {}

    /** What the agent has and what it is to get; they name distributions only for a move. */
    static RolloutTarget.Refs refs(Goal goal, AgentView agent) {
        VersionNotes notes = goal.notes().version();
        AgentView.Build build = agent.running().build();
        boolean isKnown =
                (notes.usesUpdater() && !build.installed().isEmpty())
                        ? DistributionNames.isName(build.installed())
                        : notes.previousDistributions().contains(build.distribution());
        String version = agent.running().version();
        return isKnown
                        && !notes.distribution().isEmpty()
                        && !build.distribution().equals(notes.distribution())
                ? new RolloutTarget.Refs(
                        VersionRef.of(build.distribution(), version),
                        VersionRef.of(notes.distribution(), goal.to()))
                : new RolloutTarget.Refs(version, goal.to());
    }

    static boolean movesAny(List<RolloutTarget> targets) {
        return targets.stream()
                .anyMatch(target -> !VersionRef.parse(target.refs().to()).distribution().isEmpty());
    }
}
