package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Joining;
import java.util.List;

/**
 * Rules of {@code joining: waves} for a change that has succeeded on no agent because its targets
 * were offline. They do not catch up: the first one that returns starts a new rollout for all of
 * them. Pure.
 */
public final class OfflineFleet {
    private OfflineFleet() {}

    static boolean returnsInWaves(FleetView view) {
        return view.goal().filter(goal -> returnsInWaves(view.kind(), goal.policy())).isPresent();
    }

    private static boolean returnsInWaves(RolloutKind kind, PolicySnapshot policy) {
        return kind == RolloutKind.CONFIG && policy.gates().joining() == Joining.WAVES;
    }

    static boolean missedUnprovenChange(FleetView view, Candidate candidate) {
        return returnsInWaves(view)
                && candidate
                        .latest()
                        .filter(latest ->
                                latest.isSkippedUnproven()
                                        && latest.target()
                                                .state()
                                                .reason()
                                                .equals(TargetReason.OFFLINE.text()))
                        .isPresent();
    }

    static boolean hasReturned(FleetView view, List<Candidate> agents) {
        return agents.stream()
                .anyMatch(each -> each.agent().link().online() && missedUnprovenChange(view, each));
    }

    /**
     * Whether an approval would now start a later wave although the canaries were skipped. The
     * planner replaces such a rollout when one of them returns, so it needs its targets among the
     * candidates.
     */
    public static boolean lacksCanary(RolloutView live) {
        Rollout rollout = live.rollout();
        TargetCounts counts = rollout.counts();
        return returnsInWaves(rollout.change().kind(), live.policy())
                && rollout.state().status() == RolloutStatus.WAITING_APPROVAL
                && counts.of(TargetStatus.SKIPPED) > 0
                && counts.of(TargetStatus.SUCCEEDED) + counts.of(TargetStatus.FAILED) == 0;
    }

    static boolean hasCanaryAgain(FleetView view, RolloutView live) {
        return lacksCanary(live)
                && hasReturned(
                        view,
                        view.candidates().stream()
                                .filter(each -> LateJoiners.isTarget(live.rollout().id(), each))
                                .toList());
    }
}
