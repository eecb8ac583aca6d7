package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.lib.base.GoDuration;
import java.time.Instant;
import java.util.Optional;

/**
 * What differs in a rollout that restarts collectors. OpAMP has no reply to the restart command, so
 * a health report of another process confirms it; from then on {@link HealthRules} apply.
 */
final class RestartRules {
    private RestartRules() {}

    static void start(RolloutDraft draft, TargetView view, AgentView agent) {
        DecisionContext context = draft.context();
        RolloutTarget target = view.target();
        draft.restart(agent);
        draft.update(
                view,
                target.with(
                        target.state().started(context.now(), Optional.empty()),
                        target.observations().started(TargetRefMatcher.condition(context, agent))));
        draft.wake(context.now().plus(context.policy().timing().applyTimeout()));
    }

    /** Takes the place of {@link ApplyRules#judge}. */
    static Verdict judge(DecisionContext context, RolloutTarget target, AgentView agent) {
        Instant since = target.state().startedAt().orElse(context.now());
        Optional<Instant> restarted = agent.history().restartedAt();
        if (restarted.isPresent()) {
            Observations seen =
                    TargetRefMatcher.isHealthy(agent)
                            ? target.observations().healthy()
                            : target.observations().unwell(false);
            Instant at = ApplyRules.bakeStart(context, restarted, since);
            return new Verdict.Becomes(target.state().verifying(at), seen);
        }
        Instant until = ApplyRules.deadline(context, agent, since);
        return context.now().isBefore(until)
                ? ApplyRules.hold(context, agent, since, until)
                : ApplyRules.failed(
                        context,
                        target,
                        TargetReason.APPLY_TIMEOUT,
                        "the collector did not report a restart within %s%s"
                                .formatted(
                                        GoDuration.format(context.policy().timing().applyTimeout()),
                                        agent.link().online() ? "" : "; it is not connected"));
    }
}
