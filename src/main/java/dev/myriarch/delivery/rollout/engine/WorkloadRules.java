package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.fleet.agent.ReplicaCount;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.lib.base.GoDuration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether the workload of a standalone Bridge has finished its rolling restart. The Bridge
 * reports a configuration as applied before any pod has it, and is unhealthy whenever the number of
 * ready pods is not the desired one. Until the apply timeout, such a report is therefore no fault.
 *
 * <p>Only a rise in the number of ready pods is evidence that a pod runs the new ConfigMap. A
 * Deployment whose new pod never gets ready keeps its old ones and stays healthy, also after it is
 * scaled down.
 */
final class WorkloadRules {
    private WorkloadRules() {}

    static boolean isWorkload(AgentView agent) {
        return agent.running()
                .health()
                .flatMap(health -> ReplicaCount.parse(health.status()))
                .isPresent();
    }

    /**
     * Empty if pods were replaced, and all have been ready since {@code bakeStart}.
     *
     * @param agent a workload
     */
    static Optional<Verdict> untilRestarted(
            DecisionContext context, RolloutTarget target, AgentView agent, Instant bakeStart) {
        AgentView.Health health = agent.running().health().orElseThrow();
        Instant offered = target.state().startedAt().orElse(context.now());
        // An earlier rollout may have brought the configuration.
        Instant written =
                agent.running()
                        .config()
                        .map(Reported.RemoteConfig::at)
                        .filter(offered::isAfter)
                        .orElse(offered);
        Instant unhealthyAt = agent.history().fault().map(AgentView.Fault::at).orElse(written);
        Optional<Instant> changed =
                agent.history()
                        .processChangedAt()
                        .filter(at -> !at.isBefore(written))
                        .map(at -> ApplyRules.latest(at, unhealthyAt));
        Instant deadline = ApplyRules.deadline(context, agent, offered);
        if (health.healthy() && changed.filter(deadline::isAfter).isPresent()) {
            return changed.filter(bakeStart::isBefore)
                    .map(at ->
                            new Becomes(
                                    target.state().verifying(ApplyRules.latest(at, health.at())),
                                    target.observations().healthy()));
        }
        if (context.now().isBefore(deadline)) {
            return Optional.of(new Hold(Code.APPLYING, offered, deadline));
        }
        String timeout = GoDuration.format(context.policy().timing().applyTimeout());
        String message =
                health.healthy() && changed.isEmpty()
                        ? "the Bridge reported no replaced pod within %s; look for new pods that are not ready, and give the workload minReadySeconds"
                                .formatted(timeout)
                        : "the workload's pods did not become and stay ready within %s; the Bridge reports %s"
                                .formatted(timeout, health.status());
        return Optional.of(ApplyRules.failed(context, target, TargetReason.UNHEALTHY, message));
    }
}
