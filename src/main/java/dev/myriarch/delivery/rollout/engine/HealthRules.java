package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.fleet.agent.ConfigProof;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Whether an agent stays well with what it got. */
final class HealthRules {
    /** How long the last words of the old process may stand in for those of the new one. */
    private static final Duration NEW_PROCESS = Duration.ofMinutes(2);

    /** One start after the change is normal, for a configuration that came meanwhile. */
    private static final int ALLOWED_RELAPSES = 1;

    private HealthRules() {}

    static Verdict judge(DecisionContext context, RolloutTarget target, AgentView agent) {
        Instant since = target.state().verifiedAt().orElse(context.now());
        if (target.observations().mark() == Observations.Mark.BAKED_SUSPECT) {
            return afterBakeTime(context, target, agent, since);
        }
        String to = target.refs().to();
        Optional<String> refusal = TargetRefMatcher.refusal(context.kind(), agent, to, since);
        if (refusal.isPresent()) {
            return ApplyRules.refused(context, target, refusal.get());
        }
        if (WorkloadRules.isWorkload(agent)) {
            return GapRules.judge(context, target, agent, since)
                    .or(() -> WorkloadRules.untilRestarted(context, target, agent, since))
                    .orElseGet(() -> healthy(context, target, agent, since));
        }
        // Before the gap rules, which may move the start of the wait past the fault.
        Optional<AgentView.Fault> fault =
                agent.history().fault().filter(each -> each.at().isAfter(since));
        if (fault.isPresent()) {
            return unhealthy(context, target, error(agent, fault.get()));
        }
        Optional<Verdict> gap = GapRules.judge(context, target, agent, since);
        if (gap.isPresent()) {
            return gap.get();
        }
        if (context.kind().isVersioned() && !TargetRefMatcher.has(context.kind(), agent, to)) {
            return lostIt(context, target, agent);
        }
        return agent.running()
                .health()
                .filter(health -> !health.healthy())
                .map(health -> unwell(context, target, health, since))
                .orElseGet(() -> healthy(context, target, agent, since));
    }

    /**
     * An operator may take days to decide, so only the analysis judges the agent, like one that has
     * succeeded. The analysis judges no offline agent, which therefore ends with the findings.
     */
    private static Verdict afterBakeTime(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant since) {
        if (agent.link().online() || DataFlowNotes.hasMeasuredPause(context.rollout())) {
            return Hold.open(Code.CHECK, since);
        }
        Optional<Instant> back = context.reconnectUntil(agent).filter(context.now()::isBefore);
        if (back.isPresent()) {
            return new Hold(Code.RECONNECT, agent.link().since(), back.get());
        }
        return new Becomes(
                target.state()
                        .ended(
                                TargetStatus.SUCCEEDED,
                                TargetReason.UNPROVEN.text(),
                                "",
                                context.now()),
                target.observations().suspect(false));
    }

    private static Verdict unwell(
            DecisionContext context, RolloutTarget target, AgentView.Health health, Instant since) {
        boolean isStart = TargetRefMatcher.isStarting(health);
        if (!isStart && !health.at().isBefore(since)) {
            return unhealthy(context, target, words(health));
        }
        Observations seen = target.observations().unwell(target.observations().wasHealthy());
        if (isCrashLoop(seen)) {
            return crashLoop(context, target);
        }
        Duration patience = isStart ? context.policy().timing().applyTimeout() : NEW_PROCESS;
        Instant timeout = since.plus(patience);
        Instant until =
                context.availability()
                        .excusedUntil(since)
                        .filter(timeout::isBefore)
                        .orElse(timeout);
        if (!context.now().isBefore(until)) {
            return failed(
                    context,
                    target,
                    TargetReason.UNHEALTHY,
                    ApplyRules.withError("the collector did not become healthy", words(health)));
        }
        return seen.equals(target.observations())
                ? new Hold(Code.HEALTH_WAIT, since, until)
                : new Becomes(target.state(), seen);
    }

    static boolean isCrashLoop(Observations seen) {
        return seen.relapses() > ALLOWED_RELAPSES;
    }

    static Becomes crashLoop(DecisionContext context, RolloutTarget target) {
        return failed(
                context,
                target,
                TargetReason.CRASH_LOOP,
                "crash loop: the collector keeps restarting");
    }

    private static Becomes unhealthy(DecisionContext context, RolloutTarget target, String error) {
        return failed(
                context,
                target,
                TargetReason.UNHEALTHY,
                ApplyRules.withError("the collector is unhealthy", error));
    }

    /** The whole error while the agent still reports the fault; only its cause is kept longer. */
    private static String error(AgentView agent, AgentView.Fault fault) {
        return agent.running()
                .health()
                .filter(health -> !health.healthy() && !TargetRefMatcher.isStarting(health))
                .map(HealthRules::words)
                .orElse(fault.cause());
    }

    private static String words(AgentView.Health health) {
        return health.error().isEmpty() ? health.status() : health.error();
    }

    private static Verdict healthy(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant since) {
        Observations before = target.observations();
        if (before.isUnwell()) {
            // It has to stay healthy for the whole time, not only to be so at the end of it.
            Instant again =
                    agent.running()
                            .health()
                            .map(AgentView.Health::at)
                            .filter(since::isBefore)
                            .orElse(ApplyRules.latest(since, context.now()));
            return new Becomes(target.state().verifying(again), before.healthy());
        }
        Instant until = since.plus(context.policy().timing().healthWait());
        if (context.now().isBefore(until)) {
            Code code = differs(context, agent) ? Code.RUNNING_PROOF : Code.HEALTH_WAIT;
            return before.wasHealthy()
                    ? new Hold(code, since, until)
                    : new Becomes(target.state(), before.healthy());
        }
        return atTheEnd(context, target, agent, since);
    }

    private static Verdict atTheEnd(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant since) {
        if (!TargetRefMatcher.has(context.kind(), agent, target.refs().to())) {
            Instant until = since.plus(context.policy().timing().applyTimeout());
            return TargetRefMatcher.isApplying(agent) && context.now().isBefore(until)
                    ? new Hold(Code.APPLYING, since, until)
                    : lostIt(context, target, agent);
        }
        if (differs(context, agent)) {
            return failed(
                    context,
                    target,
                    TargetReason.RUNNING_DIFFERS,
                    "the running configuration differs from the desired one: " + paths(agent));
        }
        Optional<Verdict> unobserved = GapRules.untilHeartbeat(context, agent, since);
        if (unobserved.isPresent()) {
            return unobserved.get();
        }
        if (target.observations().isSuspect()) {
            return new Becomes(
                    target.state(), target.observations().marked(Observations.Mark.BAKED_SUSPECT));
        }
        if (context.checksDataFlow()) {
            // A round of the analysis ends the target.
            return Hold.open(Code.CHECK, since);
        }
        return new Becomes(
                target.state().ended(TargetStatus.SUCCEEDED, "", "", context.now()),
                target.observations());
    }

    private static Becomes lostIt(DecisionContext context, RolloutTarget target, AgentView agent) {
        String text =
                switch (context.kind()) {
                    case CONFIG ->
                            "the agent reports a different configuration from the desired one";
                    case VERSION -> "the collector reports version " + agent.running().version();
                    case SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            "the updater no longer reports %s %s as installed"
                                    .formatted(context.kind().text(), target.refs().to());
                };
        return failed(context, target, TargetReason.RUNNING_DIFFERS, text);
    }

    private static boolean differs(DecisionContext context, AgentView agent) {
        return context.kind() == RolloutKind.CONFIG
                && context.policy().gates().runningProof()
                && agent.running()
                        .proof()
                        .filter(proof -> proof.result() == ConfigProof.Result.DIFFERS)
                        .isPresent();
    }

    private static String paths(AgentView agent) {
        return agent.running().proof().map(proof -> String.join(", ", proof.paths())).orElse("");
    }

    private static Becomes failed(
            DecisionContext context, RolloutTarget target, TargetReason reason, String message) {
        return ApplyRules.failed(context, target, reason, message);
    }
}
