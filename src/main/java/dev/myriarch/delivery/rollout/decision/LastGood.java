package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Set;

/** The configuration that an agent goes back to when the next one does it no good. */
public final class LastGood {
    private static final Set<RolloutStatus> RUNNING =
            Set.of(RolloutStatus.PENDING, RolloutStatus.RUNNING, RolloutStatus.WAITING_APPROVAL);

    private LastGood() {}

    /**
     * The configuration to roll back to, usually the offered one. If that came from a rollout in
     * which the agent has not succeeded, it is that rollout's own rollback target, which each
     * rollout passes on to the next. Empty when no working configuration is known.
     */
    public static String config(FleetView view, Candidate candidate) {
        AgentView agent = candidate.agent();
        if (agent.wanted().restore() == AgentView.Restore.DUE) {
            return "";
        }
        String offered = agent.wanted().desired().map(ConfigHash::hex).orElse("");
        String good =
                candidate
                        .latest()
                        .map(latest -> rollbackTarget(view, latest, offered, agent))
                        .orElse(offered);
        return TargetRefMatcher.is(agent.wanted().failed(), good) ? "" : good;
    }

    /**
     * What a revert replaces is the reverted change. So an agent that a running revert has not
     * reached gets the revert's configuration too, unless its next one is one of the two: equal
     * references would hide the change from the analysis and from an operator's pause.
     */
    private static String rollbackTarget(
            FleetView view, LatestTarget latest, String offered, AgentView agent) {
        RolloutTarget.Refs refs = latest.target().refs();
        String next = agent.wanted().assigned().map(ConfigHash::hex).orElse("");
        boolean missesRevert =
                latest.target().state().startedAt().isEmpty()
                        && !next.equals(offered)
                        && !next.equals(refs.to())
                        && isOfRunningRevert(view, latest);
        if (missesRevert || (latest.isRevert() && refs.to().equals(offered))) {
            return refs.to();
        }
        return hasUnprovenOffer(latest, offered, agent) ? refs.from() : offered;
    }

    /**
     * An operator may have kept the change after a revert that has ended, and a paused revert may
     * be faulty itself. A hotfix has run nowhere before.
     */
    private static boolean isOfRunningRevert(FleetView view, LatestTarget latest) {
        return latest.isRevert()
                && RUNNING.contains(latest.status())
                && view.live()
                        .map(RolloutView::rollout)
                        .filter(live -> live.id().equals(latest.rollout()))
                        .filter(live -> HotfixId.parse(live.change().to()).isEmpty())
                        .isPresent();
    }

    private static boolean hasUnprovenOffer(LatestTarget latest, String offered, AgentView agent) {
        RolloutTarget target = latest.target();
        RolloutTarget.State state = target.state();
        if (!target.refs().to().equals(offered)) {
            // It never began, so the offer still is the one of the rollout before it.
            return state.startedAt().isEmpty()
                    && (TargetStatus.OPEN.contains(state.status())
                            || state.reason().equals(TargetReason.SUPERSEDED.text())
                            || target.observations().before() == Observations.Before.HARMED);
        }
        return target.observations().isSuspect()
                || switch (state.status()) {
                    case SUCCEEDED -> false;
                    case FAILED -> true;
                    case PENDING,
                            WAITING_WINDOW,
                            IN_PROGRESS,
                            VERIFYING,
                            SKIPPED,
                            CANCELLED,
                            ROLLED_BACK ->
                            isUnjudged(latest)
                                    || !TargetRefMatcher.has(RolloutKind.CONFIG, agent, offered)
                                    || (!TargetRefMatcher.isHealthy(agent)
                                            && !target.wasUnhealthyBefore());
                };
    }

    /**
     * Health alone proves nothing: a healthy agent may be losing data. Only an agent's first
     * configuration counts without a judgement, because there is nothing else to roll back to.
     */
    private static boolean isUnjudged(LatestTarget latest) {
        return latest.status() != RolloutStatus.COMPLETED
                && latest.target().state().attempt() > 0
                && !latest.target().refs().from().isEmpty();
    }
}
