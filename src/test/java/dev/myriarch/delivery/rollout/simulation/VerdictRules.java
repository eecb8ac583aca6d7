package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A change that failed is never completed, and agents that are gone delay none. One run. */
final class VerdictRules {
    private static final Set<TargetStatus> CAN_TRY =
            Set.of(
                    TargetStatus.PENDING,
                    TargetStatus.WAITING_WINDOW,
                    TargetStatus.IN_PROGRESS,
                    TargetStatus.VERIFYING,
                    TargetStatus.SUCCEEDED,
                    TargetStatus.FAILED);

    /** The targets as they were when an operator last let the rollout continue. */
    private final Map<RolloutId, List<RolloutTarget>> acknowledged = new HashMap<>();

    void check(
            KeptRollout before,
            KeptRollout after,
            PolicySnapshot policy,
            Optional<EngineEvent> event) {
        if (event.orElse(null) instanceof EngineEvent.Requested request
                && (request.action() == OperatorAction.RESUME
                        || request.action() == OperatorAction.RETRY_FAILED)) {
            acknowledged.put(after.rollout().id(), List.copyOf(after.targets().values()));
        }
        if (after.rollout().state().status() == RolloutStatus.COMPLETED
                && before.rollout().state().status() != RolloutStatus.COMPLETED) {
            checkCompleted(after, policy);
        }
    }

    private void checkCompleted(KeptRollout kept, PolicySnapshot policy) {
        for (Rollout.Wave wave : kept.rollout().waves()) {
            unless(
                    !isTooMany(policy.failureThreshold(), wave),
                    "a rollout completes with too many failures: %s",
                    wave.counts());
        }
        int lastSuccess =
                kept.targets().values().stream()
                        .filter(target -> target.state().status() == TargetStatus.SUCCEEDED)
                        .mapToInt(RolloutTarget::wave)
                        .max()
                        .orElse(-1);
        // Once an agent has succeeded, those that were already unhealthy do not stop a revert.
        boolean ignoresUnhealthy =
                kept.rollout().purpose() == RolloutPurpose.REVERT && lastSuccess >= 0;
        List<RolloutTarget> failed =
                kept.targets().values().stream()
                        .filter(target ->
                                target.state().status() == TargetStatus.FAILED
                                        || (target.wasUnhealthyBefore() && !ignoresUnhealthy))
                        .toList();
        int lastFailure = failed.stream().mapToInt(RolloutTarget::wave).max().orElse(-1);
        List<RolloutTarget> seen = acknowledged.getOrDefault(kept.rollout().id(), List.of());
        unless(
                lastFailure <= lastSuccess
                        || failed.stream()
                                .filter(target -> target.wave() == lastFailure)
                                .allMatch(seen::contains),
                "a rollout completes although the last agents that tried the change all failed");
    }

    static boolean isTooMany(FailureThreshold threshold, Rollout.Wave wave) {
        int failed = wave.counts().of(TargetStatus.FAILED) - wave.acknowledgedFailures();
        int agents = CAN_TRY.stream().mapToInt(wave.counts()::of).sum();
        boolean byNumber = threshold.maxFailed() > 0 && failed >= threshold.maxFailed();
        boolean byShare =
                threshold.maxFailedPercent() > 0
                        && 100.0 * failed / agents >= threshold.maxFailedPercent();
        return failed > 0 && (byNumber || byShare);
    }

    /**
     * @param view of a rollout that has nothing left to do at {@code now}
     */
    static void checkGoneAgentsAreSkipped(RolloutView view, Instant now) {
        if (view.rollout().state().status() != RolloutStatus.RUNNING
                || view.surroundings().readOnly()) {
            return;
        }
        Instant limit = now.minus(view.policy().timing().offlineGracePeriod()).minusSeconds(2);
        if (RolloutFlag.AFTER_OUTAGE.isOn(view.rollout())
                && view.rollout().request().createdAt().isAfter(limit)) {
            return;
        }
        for (TargetView each : view.targets()) {
            RolloutTarget target = each.target();
            TargetStatus status = target.state().status();
            Optional<ConfigHash> change = Optional.of(new ConfigHash(target.refs().to()));
            boolean isGone =
                    each.agent()
                            .filter(agent -> agent.wanted().assigned().equals(change))
                            .map(AgentView::link)
                            .filter(link -> !link.online() && !link.isLostByServer())
                            .filter(link -> link.since().isBefore(limit))
                            .isPresent();
            boolean isDue =
                    status.isOpen()
                            && !status.isRunning()
                            && view.rollout().waves().get(target.wave()).startedAt().isPresent();
            unless(!isGone || !isDue, "a wave waits for %s, which is long gone", target.agent());
        }
    }
}
