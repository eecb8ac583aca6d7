package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.platform.domain.ConfigHash;

/** The configuration that an agent goes back to when the next one does it no good. */
public final class LastGood {
    private LastGood() {}

    /**
     * The configuration to roll back to, usually the offered one. If that came from a rollout in
     * which the agent has not succeeded, it is that rollout's own rollback target, which each
     * rollout passes on to the next. Empty when no working configuration is known.
     */
    public static String config(Candidate candidate) {
        AgentView agent = candidate.agent();
        if (agent.wanted().restore() == AgentView.Restore.DUE) {
            return "";
        }
        String good = own(candidate);
        return TargetRefMatcher.is(agent.wanted().failed(), good) ? "" : good;
    }

    /** The rollback target among the configurations that the agent has been offered. */
    private static String own(Candidate candidate) {
        AgentView agent = candidate.agent();
        String offered = agent.wanted().desired().map(ConfigHash::hex).orElse("");
        return candidate
                .latest()

                // What a revert replaced is the reverted change.
                .filter(latest ->
                        !latest.isRevert() || !latest.target().refs().to().equals(offered))
                .filter(latest -> hasUnprovenOffer(latest, offered, agent))
                .map(latest -> latest.target().refs().from())
                .orElse(offered);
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
