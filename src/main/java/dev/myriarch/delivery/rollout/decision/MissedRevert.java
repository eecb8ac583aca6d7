package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An agent that still runs a reverted change when a rollout supersedes the running revert. A
 * rollback gives it the revert's configuration, like the agents that the revert has reached. Pure.
 */
public final class MissedRevert {
    private static final Set<RolloutStatus> RUNNING =
            Set.of(RolloutStatus.PENDING, RolloutStatus.RUNNING, RolloutStatus.WAITING_APPROVAL);

    private MissedRevert() {}

    /**
     * The revert's configuration, if it is the rollback target of the agent's next rollout. It is
     * not if that rollout repeats or ends the revert: equal references would hide the change from
     * the analysis and from an operator's pause. Nor does it replace the rollback target of an
     * unproven change, which could not be restored afterwards.
     */
    public static Optional<String> config(FleetView view, Candidate candidate) {
        AgentView.Wanted wanted = candidate.agent().wanted();
        String offered = wanted.desired().map(ConfigHash::hex).orElse("");
        String next = wanted.assigned().map(ConfigHash::hex).orElse("");
        // After a restore, an agent loses a rollback target that it does not run.
        if (wanted.restore() != AgentView.Restore.NONE) {
            return Optional.empty();
        }
        return candidate
                .latest()
                .filter(latest -> latest.target().state().attempt() == 0)
                .flatMap(latest -> passedOn(view, latest))
                .filter(_ -> !next.equals(offered) && LastGood.own(candidate).equals(offered))
                .filter(revert -> !List.of(offered, next).contains(revert))
                .filter(revert -> !TargetRefMatcher.is(wanted.failed(), revert));
    }

    /**
     * Only a rollout that has not ended passes it on, because an operator may have kept the change
     * since.
     */
    private static Optional<String> passedOn(FleetView view, LatestTarget latest) {
        RolloutTarget target = latest.target();
        if (isOfRunningRevert(view, latest)) {
            return Optional.of(target.refs().to());
        }
        return Optional.of(target.refs().from())
                .filter(_ -> target.observations().hasMissedRevert() && latest.status().isLive());
    }

    /** A paused revert may be faulty itself, and a hotfix has run nowhere before. */
    private static boolean isOfRunningRevert(FleetView view, LatestTarget latest) {
        return latest.isRevert()
                && RUNNING.contains(latest.status())
                && view.live()
                        .map(RolloutView::rollout)
                        .filter(live -> live.id().equals(latest.rollout()))
                        .filter(live -> HotfixId.parse(live.change().to()).isEmpty())
                        .isPresent();
    }
}
