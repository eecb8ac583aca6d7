package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot.Timing;
import dev.myriarch.fleet.agent.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a gap in the connection means for an agent that has to stay healthy. A gap of up to {@link
 * Connection#SHORT_GAP} after which the same collector process runs means nothing: proxies restart,
 * and load balancers limit the age of connections.
 */
final class GapRules {
    /** An agent that keeps losing its connection is not watched for ever. */
    private static final int MAX_WAITS = 3;

    /** The first report after a long gap gives no rate, and may come an interval after it. */
    private static final int BASELINE_INTERVALS = 3;

    /** No event wakes a rollout when a replica resumes its heartbeats, so it polls. */
    private static final int LOOK_SECONDS = 5;

    private GapRules() {}

    /**
     * Empty when there is no gap that matters.
     *
     * @param since when the health wait began
     */
    static Optional<Verdict> judge(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant since) {
        if (agent.link().online()) {
            return newProcess(context, target, agent, since)
                    .or(() -> longGap(context, target, agent, since))
                    .or(() -> unconfirmed(context, agent, since));
        }
        Instant shortGap = agent.link().since().plus(Connection.SHORT_GAP);
        Instant back = context.reconnectUntil(agent).filter(shortGap::isBefore).orElse(shortGap);
        if (context.now().isBefore(back)) {
            return Optional.of(new Hold(Code.RECONNECT, agent.link().since(), back));
        }
        return Optional.of(
                ApplyRules.failed(
                        context,
                        target,
                        TargetReason.OFFLINE,
                        "the agent lost its connection during the bake time"));
    }

    /**
     * Counts like a restart that the agent reports while it is connected, unless it is a Bridge's.
     */
    private static Optional<Verdict> newProcess(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant since) {
        Observations seen = target.observations().unwell(target.observations().wasHealthy());
        return agent.history()
                .processChangedAt()
                .filter(at -> at.isAfter(since) && !WorkloadRules.isWorkload(agent))
                .map(at ->
                        HealthRules.isCrashLoop(seen) || !mayBeginAgain(context, target, at)
                                ? HealthRules.crashLoop(context, target)
                                : new Becomes(target.state().verifying(at), seen));
    }

    /**
     * The wait begins again after a long gap that the server caused, or that ended before the
     * engine read it. Gaps that repeat must neither fail the agent nor keep it waiting, but an
     * outage of the server never counts as bake time.
     */
    private static Optional<Verdict> longGap(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant since) {
        return agent.history()
                .longGapEndedAt()
                .filter(at -> at.isAfter(since) && mayBeginAgain(context, target, at))
                .map(at -> new Becomes(target.state().verifying(at), target.observations()));
    }

    private static boolean mayBeginAgain(
            DecisionContext context, RolloutTarget target, Instant at) {
        Timing timing = context.policy().timing();
        Duration limit = timing.applyTimeout().plus(timing.healthWait()).multipliedBy(MAX_WAITS);
        Instant started = target.state().startedAt().orElse(context.now());
        return at.isBefore(started.plus(limit)) || context.availability().isRecovering(started, at);
    }

    /** After an outage of the server, an agent has no current reports to compare a change with. */
    static Optional<Verdict> untilReported(DecisionContext context, AgentView agent) {
        Optional<Instant> returned =
                agent.history().longGapEndedAt().filter(context.availability()::isRecovering);
        if (returned.isEmpty() || !context.checksDataFlow()) {
            return Optional.empty();
        }
        Instant until =
                returned.get()
                        .plus(
                                DataFlowNotes.interval(context.rollout())
                                        .orElseThrow()
                                        .multipliedBy(BASELINE_INTERVALS));
        return context.now().isBefore(until)
                ? Optional.of(new Hold(Code.RECONNECT, returned.get(), until))
                : Optional.empty();
    }

    /** The wait after the bake time, until the agent's replica is known to have outlived it. */
    static Optional<Verdict> untilHeartbeat(
            DecisionContext context, AgentView agent, Instant since) {
        Duration bakeTime = context.policy().timing().healthWait();
        Instant next = StartRules.nextLook(context.now(), LOOK_SECONDS);
        return agent.link()
                .heartbeat()
                .filter(_ -> context.rollout().purpose() != RolloutPurpose.REVERT)
                .filter(last -> context.availability().awaitsHeartbeat(last, since, bakeTime))
                .map(_ -> new Hold(Code.HEALTH_WAIT, since, next));
    }

    /** The wait of an agent that is stored as online, but may be on a replica that is dead. */
    static Optional<Verdict> unconfirmed(DecisionContext context, AgentView agent, Instant since) {
        return context.rollout().purpose() == RolloutPurpose.REVERT
                        || context.availability().confirms(agent.link().since())
                ? Optional.empty()
                : Optional.of(
                        new Hold(
                                Code.RECONNECT,
                                since,
                                StartRules.nextLook(context.now(), LOOK_SECONDS)));
    }
}
