package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a target still has to be rolled back, and whether its rollback has succeeded or
 * failed.
 */
public final class RollbackRules {
    private static final String STAYED_OFFLINE =
            "the agent is offline, and could restart together with another when it returns; roll back again when it is connected";

    private RollbackRules() {}

    /** Whether the target still has to be rolled back. */
    public static boolean isDue(RolloutTarget target) {
        if (keepsMasking(target)) {
            return false;
        }
        if (target.observations().isUnproven()) {
            return target.state().status() != TargetStatus.CANCELLED;
        }
        boolean wasStarted =
                TargetStatus.STARTED.contains(target.state().status())
                        || target.wasUnhealthyBefore();
        return target.state().startedAt().isPresent()
                && wasStarted
                && target.observations().returningSince().isEmpty();
    }

    /** Whether a rollback has left it out for its masking. */
    public static boolean keepsMasking(RolloutTarget target) {
        return target.state().reason().equals(TargetReason.KEEPS_MASKING.text());
    }

    /**
     * The target as one that a rollback leaves out for its masking, or includes again. One that has
     * succeeded stays so: the next rollout must compare its masking with what the host runs.
     */
    public static RolloutTarget keepingMasking(RolloutTarget target, boolean keeps, Instant now) {
        if (keeps == keepsMasking(target)) {
            return target;
        }
        RolloutTarget.State state = target.state();
        boolean hasStarted = state.startedAt().isPresent();
        if (keeps) {
            return target.with(
                    state.ended(
                            hasStarted ? TargetStatus.SUCCEEDED : TargetStatus.CANCELLED,
                            TargetReason.KEEPS_MASKING.text(),
                            "not rolled back, because the agent would lose masking",
                            now),
                    target.observations().marked(Observations.Mark.NONE));
        }
        return hasStarted
                ? target.with(state.ended(TargetStatus.SUCCEEDED, "", "", now))
                : target.with(
                        state.waiting(TargetStatus.PENDING, "", ""),
                        target.observations().marked(Observations.Mark.UNPROVEN));
    }

    /** Whether its rollback has started and not finished. */
    public static boolean isRollingBack(RolloutTarget target) {
        return target.state().status() == TargetStatus.IN_PROGRESS
                && target.observations().returningSince().isPresent();
    }

    /** Whether its rollback has failed. */
    public static boolean isLost(RolloutTarget target) {
        return target.state().status() == TargetStatus.FAILED
                && target.observations().returningSince().isPresent();
    }

    /**
     * Under {@code oneAtATime}, a due target waits for its agent to connect, because offline agents
     * with an offer restart together when they return. One that was changing or has failed does not
     * wait: the change may be what keeps it offline. One that failed only this wait waits again
     * when the rollback is repeated.
     */
    static Optional<Verdict.Hold> untilConnected(DecisionContext context, TargetView view) {
        TargetStatus status = view.target().state().status();
        Optional<Instant> repeatedAt =
                view.target().observations().waitingSince().filter(_ -> wasOffline(view.target()));
        boolean applies =
                context.policy().gates().oneAtATime()
                        && context.kind() == RolloutKind.CONFIG
                        && (status != TargetStatus.FAILED || repeatedAt.isPresent())
                        && !status.isRunning();
        return view.agent()
                .filter(agent -> applies && !agent.link().online())
                .map(agent -> {
                    Instant left = agent.link().since();
                    Instant since = repeatedAt.filter(left::isBefore).orElse(left);
                    return ApplyRules.hold(
                            context, agent, since, ApplyRules.deadline(context, agent, since));
                });
    }

    /** What a target whose rollback has failed starts its next rollback with. */
    static Observations repeated(RolloutTarget lost, Instant now) {
        Observations fresh = Observations.planned(lost.observations().before());
        return wasOffline(lost)
                ? fresh.waitingSince(now).marked(lost.observations().mark())
                : fresh;
    }

    /** Ends the wait of {@link #untilConnected}. */
    static Becomes stayedOffline(DecisionContext context, RolloutTarget target) {
        Observations unmarked = target.observations().marked(Observations.Mark.NONE);
        return failed(
                context,
                target.with(target.state(), unmarked),
                TargetReason.OFFLINE.text(),
                STAYED_OFFLINE);
    }

    /** Without the message of a rollback that failed only because the agent was offline. */
    static RolloutTarget.State withoutOfflineWait(RolloutTarget target, Instant now) {
        RolloutTarget.State state = target.state();
        return wasOffline(target) && state.message().equals(STAYED_OFFLINE)
                ? state.ended(state.status(), state.reason(), "", now)
                : state;
    }

    private static boolean wasOffline(RolloutTarget target) {
        return target.state().reason().equals(TargetReason.OFFLINE.text());
    }

    /**
     * Offers an agent that has just failed its previous configuration, if the policy says so, or
     * its previous secrets. Its target stays failed, so the failure threshold and a retry see it.
     */
    static RolloutTarget ofFailed(RolloutDraft draft, TargetView view, RolloutTarget failed) {
        DecisionContext context = draft.context();
        RolloutTarget.Refs refs = failed.refs();
        Optional<AgentView> agent =
                view.agent()
                        .filter(each ->
                                each.fleet()
                                        .equals(Optional.of(context.rollout().change().fleet())));
        if (agent.isEmpty()
                || draft.status() == RolloutStatus.ROLLING_BACK
                || refs.from().isEmpty()
                || refs.from().equals(refs.to())) {
            return failed;
        }
        Optional<UpdaterView> updater = agent.get().updater();
        String what;
        if (context.kind() == RolloutKind.SECRETS
                && failed.state().startedAt().isPresent()
                && updater.isPresent()) {
            draft.offerKept(updater.get(), refs.from());
            what = "secrets";
        } else if (context.policy().gates().rollbackFailedAgents()
                && !context.rollout().keepsConfiguration()
                && TargetRefMatcher.is(agent.get().wanted().desired(), refs.to())) {
            draft.offer(agent.get(), refs.from());
            what = "configuration";
        } else {
            return failed;
        }
        draft.event(
                "target_rolled_back",
                "info",
                Optional.of(failed.wave()),
                Optional.of(failed.agent()),
                failed.hostName() + ": offered its previous " + what);
        return failed.with(
                failed.state(), failed.observations().marked(Observations.Mark.ROLLED_BACK));
    }

    static Verdict judge(DecisionContext context, RolloutTarget target, AgentView agent) {
        String from = target.refs().from();
        Instant since = target.observations().returningSince().orElse(context.now());
        Optional<String> refusal = TargetRefMatcher.refusal(context.kind(), agent, from, since);
        if (refusal.isPresent()) {
            return failed(
                    context,
                    target,
                    ApplyRules.refusal(context).text(),
                    ApplyRules.withError("the agent could not roll back", refusal.get()));
        }
        if (TargetRefMatcher.has(context.kind(), agent, from)) {
            return ended(context, target, TargetStatus.ROLLED_BACK, "", target.state().message());
        }
        Instant until = ApplyRules.deadline(context, agent, since);
        if (context.now().isBefore(until)) {
            return ApplyRules.hold(context, agent, since, until);
        }
        if (context.kind() == RolloutKind.CONFIG && !agent.link().online()) {
            // It is offered nothing else any more, so it cannot miss it.
            return ended(
                    context,
                    target,
                    TargetStatus.ROLLED_BACK,
                    TargetReason.OFFLINE.text(),
                    "the agent will get its previous configuration when it reconnects");
        }
        return failed(
                context,
                target,
                TargetReason.APPLY_TIMEOUT.text(),
                "the agent did not roll back in time"
                        + ApplyRules.updaterDisagrees(context, agent, from));
    }

    /** Both errors matter: why it had to roll back, and why it could not. */
    static Becomes failed(
            DecisionContext context, RolloutTarget target, String reason, String message) {
        String before = target.state().message();
        String both =
                before.isEmpty() || before.equals(message)
                        ? message
                        : message + "; before that: " + before;
        return target.observations().before().isFaulty()
                ? ended(
                        context,
                        target,
                        TargetStatus.SKIPPED,
                        TargetReason.UNHEALTHY_BEFORE.text(),
                        both)
                : ended(context, target, TargetStatus.FAILED, reason, both);
    }

    private static Becomes ended(
            DecisionContext context,
            RolloutTarget target,
            TargetStatus end,
            String reason,
            String message) {
        return new Becomes(
                target.state().ended(end, reason, message, context.now()), target.observations());
    }
}
