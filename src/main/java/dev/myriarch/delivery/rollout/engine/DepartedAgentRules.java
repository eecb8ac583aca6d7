package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Ends a target whose agent was deleted, left the fleet, or is no longer configured by it. */
final class DepartedAgentRules {
    /** Time for the leader to delete an agent whose retention has ended. */
    private static final Duration DELETION_DELAY = Duration.ofMinutes(1);

    private DepartedAgentRules() {}

    /**
     * Postpones the failure of a pod that shut down cleanly and without a fault, as in a
     * scale-down, until the fleet's retention deletes it. A pod that is still there afterwards
     * fails.
     */
    static Optional<Verdict> awaitDeletion(
            DecisionContext context, RolloutTarget target, AgentView agent, Verdict verdict) {
        boolean failsForAbsence =
                verdict instanceof Becomes(var state, var _)
                        && state.status() == TargetStatus.FAILED
                        && (state.reason().equals(TargetReason.OFFLINE.text())
                                || state.reason().equals(TargetReason.APPLY_TIMEOUT.text()));
        if (!failsForAbsence || !agent.link().cause().equals(Optional.of(DisconnectCause.AGENT))) {
            return Optional.empty();
        }
        Instant started = target.state().startedAt().orElse(context.now());
        if (agent.history().fault().filter(fault -> fault.at().isAfter(started)).isPresent()) {
            return Optional.empty();
        }
        Instant left = agent.link().since();
        return context.rollout()
                .notes()
                .fleet()
                .offlineRetention()
                .map(retention -> left.plus(retention).plus(DELETION_DELAY))
                .filter(context.now()::isBefore)
                .map(until -> new Verdict.Hold(Code.OFFLINE, left, until));
    }

    /**
     * Empty when the agent is where it was.
     *
     * @param moved what becomes of a target whose agent moved to another fleet
     */
    static Optional<Verdict> of(DecisionContext context, TargetView view, TargetStatus moved) {
        if (view.agent().isEmpty()) {
            return Optional.of(
                    ended(
                            context,
                            view,
                            TargetStatus.CANCELLED,
                            TargetReason.AGENT_DELETED,
                            "the agent was deleted"));
        }
        String fleet = context.rollout().change().fleet();
        Optional<String> current = view.agent().get().fleet();
        if (current.filter(fleet::equals).isPresent()) {
            AgentView.Wanted wanted = view.agent().get().wanted();
            if (context.kind() == RolloutKind.CONFIG && wanted.assigned().isEmpty()) {
                return Optional.of(
                        ended(
                                context,
                                view,
                                TargetStatus.SKIPPED,
                                TargetReason.NOT_CONFIGURED,
                                "the fleet does not configure the agent: " + wanted.error()));
            }
            return hasOther(context, view.target(), view.agent().get())
                    ? Optional.of(
                            ended(
                                    context,
                                    view,
                                    moved,
                                    TargetReason.FLEET_CHANGED,
                                    "the agent left the fleet and rejoined it"))
                    : Optional.empty();
        }
        String text =
                current.map(other -> "the agent moved to fleet " + other)
                        .orElse("the agent no longer belongs to a fleet");
        return Optional.of(ended(context, view, moved, TargetReason.FLEET_CHANGED, text));
    }

    /**
     * An agent's offered configuration changes only through its rollout or when it joins a fleet.
     * An agent that left and rejoined between two rounds has the configuration of a new member.
     * That has restarted its collector, so a restart leaves it out.
     */
    private static boolean hasOther(
            DecisionContext context, RolloutTarget target, AgentView agent) {
        Optional<ConfigHash> offered = agent.wanted().desired();
        return context.kind() == RolloutKind.CONFIG
                && (target.state().startedAt().isPresent() || context.rollout().isRestart())
                && !TargetRefMatcher.is(offered, target.refs().to())
                && !TargetRefMatcher.is(offered, target.refs().from());
    }

    private static Becomes ended(
            DecisionContext context,
            TargetView view,
            TargetStatus end,
            TargetReason reason,
            String text) {
        RolloutTarget target = view.target();
        return new Becomes(
                target.state().ended(end, reason.text(), text, context.now()),
                target.observations());
    }
}
