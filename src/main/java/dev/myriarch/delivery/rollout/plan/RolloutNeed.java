package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import java.time.Instant;
import java.util.Optional;

/** What the planner does for an agent that does not have the fleet's configuration or version. */
enum RolloutNeed {
    /** Nothing: it has what it is to have, or its last attempt stands in the way. */
    NONE,
    /** It needs a rollout. */
    ROLL_OUT,
    /** Its rollout is over and was approved, only the agent was not there. */
    CATCH_UP;

    /**
     * @param wanted hash or version that the agent is to have
     * @param ended a rollout that this plan replaces
     */
    static RolloutNeed of(
            RolloutKind kind, Candidate candidate, String wanted, Optional<RolloutId> ended) {
        return candidate
                .latest()
                .filter(each -> isSame(kind, each.target().refs().to(), wanted))
                .map(each -> ended.filter(each.rollout()::equals).isPresent() ? ended(each) : each)
                .map(each -> after(kind, candidate.agent(), each))
                .orElse(ROLL_OUT);
    }

    private static LatestTarget ended(LatestTarget latest) {
        return new LatestTarget(latest.rollout(), RolloutStatus.SUPERSEDED, latest.target());
    }

    private static boolean isSame(RolloutKind kind, String one, String other) {
        return kind == RolloutKind.CONFIG
                ? one.equals(other)
                : TargetRefMatcher.isSameVersion(one, other);
    }

    private static RolloutNeed after(RolloutKind kind, AgentView agent, LatestTarget latest) {
        // A superseded rollout cannot be retried, so only a new one can bring its change again.
        if (wasRolledBack(agent, latest)
                ? kind == RolloutKind.CONFIG && latest.status() == RolloutStatus.SUPERSEDED
                : hasLostIt(kind, latest)) {
            return ROLL_OUT;
        }
        return switch (latest.target().state().status()) {
            case FAILED, ROLLED_BACK -> NONE;
            case CANCELLED -> wasStopped(latest) ? NONE : ROLL_OUT;
            case SKIPPED -> skipped(kind, agent, latest);
            case SUCCEEDED -> ROLL_OUT;
            case PENDING, WAITING_WINDOW, IN_PROGRESS, VERIFYING ->
                    latest.status().isLive() ? NONE : ROLL_OUT;
        };
    }

    /**
     * A completed rollout leaves its configuration with the agents that failed. One that lacks it
     * has been in another fleet since, and would keep that fleet's configuration for ever.
     */
    private static boolean hasLostIt(RolloutKind kind, LatestTarget latest) {
        return kind == RolloutKind.CONFIG
                && latest.status() == RolloutStatus.COMPLETED
                && (latest.target().state().status() == TargetStatus.FAILED
                        || latest.target().wasUnhealthyBefore());
    }

    /**
     * The policy has given the failed agent its previous configuration; a retry or a fix changes
     * that.
     */
    private static boolean wasRolledBack(AgentView agent, LatestTarget latest) {
        return latest.target().observations().mark() == Observations.Mark.ROLLED_BACK
                && TargetRefMatcher.is(agent.wanted().desired(), latest.target().refs().from());
    }

    /** On purpose, by an operator or the failure policy. */
    private static boolean wasStopped(LatestTarget latest) {
        String reason = latest.target().state().reason();
        boolean left =
                reason.equals(TargetReason.FLEET_CHANGED.text())
                        || reason.equals(TargetReason.AGENT_DELETED.text());
        return !left && isStoppedStatus(latest.status());
    }

    private static boolean isStoppedStatus(RolloutStatus status) {
        return switch (status) {
            case ABORTED, ROLLING_BACK, ROLLED_BACK, FAILED -> true;
            case PENDING, RUNNING, WAITING_APPROVAL, PAUSED, COMPLETED, SUPERSEDED -> false;
        };
    }

    private static RolloutNeed skipped(RolloutKind kind, AgentView agent, LatestTarget latest) {
        if (latest.status().isLive()
                || isStoppedStatus(latest.status())
                || latest.target().wasUnhealthyBefore()) {
            return NONE;
        }
        if (kind == RolloutKind.CONFIG) {
            // A catch-up only changes the desired configuration, which a due agent has already.
            return latest.status() == RolloutStatus.COMPLETED
                            && agent.wanted().restore() != AgentView.Restore.DUE
                    ? CATCH_UP
                    : ROLL_OUT;
        }
        Instant skipped = latest.target().state().finishedAt().orElse(Instant.MIN);
        boolean wasOffline = latest.target().state().reason().equals(TargetReason.OFFLINE.text());
        boolean isBack = agent.link().online() && agent.link().since().isAfter(skipped);
        boolean lacksUpdater =
                latest.target().state().reason().equals(TargetReason.UPDATER.text())
                        && agent.updater().filter(UpdaterView::online).isEmpty();
        return (wasOffline && !isBack) || lacksUpdater ? NONE : ROLL_OUT;
    }
}
