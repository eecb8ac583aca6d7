package dev.myriarch.rollout;

import dev.myriarch.rollout.PolicySnapshot.Timing;
import dev.myriarch.rollout.Verdict.Becomes;
import dev.myriarch.rollout.Verdict.Hold;
import dev.myriarch.rollout.Waiting.Code;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** What a gap in the connection means for an agent that has to stay healthy. */
final class GapRules {
    /** An agent that keeps losing its connection is not watched for ever. */
    private static final int MOST_WAITS = 3;

    private GapRules() {}

    /**
     * Empty when there is none.
     *
     * @param since when the health wait began
     */
    static Optional<Verdict> judge(
            Context context, RolloutTarget target, AgentView agent, Instant since) {
        if (agent.link().online()) {
            return agent.link().since().isAfter(since) && mayBeginAgain(context, target, agent)
                    ? Optional.of(
                            new Becomes(
                                    target.state().verifying(agent.link().since()),
                                    target.observations()))
                    : Optional.empty();
        }
        Instant back = context.reconnectUntil(agent);
        if (agent.link().isLostByServer() && context.now().isBefore(back)) {
            return Optional.of(new Hold(Code.RECONNECT, agent.link().since(), back));
        }
        return Optional.of(
                ApplyRules.failed(
                        context,
                        target,
                        TargetReason.OFFLINE,
                        "the agent lost its connection during the health wait"));
    }

    /**
     * The wait begins again after a gap that nobody saw, or that the server caused. Servers that
     * restart again and again must neither fail the agent nor keep it waiting.
     */
    private static boolean mayBeginAgain(Context context, RolloutTarget target, AgentView agent) {
        Timing timing = context.policy().timing();
        Duration most = timing.applyTimeout().plus(timing.healthWait()).multipliedBy(MOST_WAITS);
        Instant started = target.state().startedAt().orElse(context.now());
        return agent.link().since().isBefore(started.plus(most));
    }
}
