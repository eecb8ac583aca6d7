package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Optional;

/** Ends a target whose agent was deleted, left the fleet, or is no longer configured by it. */
final class DepartedAgentRules {
    private DepartedAgentRules() {}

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
     */
    private static boolean hasOther(
            DecisionContext context, RolloutTarget target, AgentView agent) {
        Optional<ConfigHash> offered = agent.wanted().desired();
        return context.kind() == RolloutKind.CONFIG
                && target.state().startedAt().isPresent()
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
