package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.platform.domain.ConfigHash;

/** The configuration that an agent goes back to when the next one does it no good. */
public final class LastGood {
    private LastGood() {}

    /**
     * The configuration to roll back to, usually the offered one. If that came from a rollout and
     * never worked on the agent, it is that rollout's own way back. Empty when no working
     * configuration is known.
     */
    public static String config(Candidate candidate) {
        AgentView agent = candidate.agent();
        String offered = agent.wanted().desired().map(ConfigHash::hex).orElse("");
        String good =
                candidate
                        .latest()
                        // What a revert replaced is the reverted change.
                        .filter(latest ->
                                !latest.isRevert() || !latest.target().refs().to().equals(offered))
                        .map(RolloutStore.LatestTarget::target)
                        .filter(target -> hasUnprovenOffer(target, offered, agent))
                        .map(target -> target.refs().from())
                        .orElse(offered);
        return TargetRefMatcher.is(agent.wanted().failed(), good) ? "" : good;
    }

    private static boolean hasUnprovenOffer(RolloutTarget target, String offered, AgentView agent) {
        RolloutTarget.State state = target.state();
        if (!target.refs().to().equals(offered)) {
            // It never began, so the offer still is the one of the rollout before it.
            return state.startedAt().isEmpty()
                    && state.reason().equals(TargetReason.SUPERSEDED.text());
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
                            !TargetRefMatcher.has(RolloutKind.CONFIG, agent, offered)
                                    || (!TargetRefMatcher.isHealthy(agent)
                                            && !target.wasUnhealthyBefore());
                };
    }
}
