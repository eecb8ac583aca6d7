package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.Deferral;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the targets of a view wait for. Not changed once it is there. */
final class TargetHolds {
    private final Map<AgentId, Hold> byAgent = new HashMap<>();
    private final Map<AgentId, Integer> waves = new HashMap<>();
    private final Set<Integer> moving = new HashSet<>();

    private TargetHolds() {}

    static TargetHolds of(DecisionContext context, RolloutView view) {
        Rollout rollout = view.rollout();
        ConcurrencySlots slots =
                ConcurrencySlots.of(
                        view, rollout.counts().inProgress(), each -> each.state().status());
        TargetHolds holds = new TargetHolds();
        for (TargetView each : view.targets()) {
            RolloutTarget target = each.target();
            hold(context, slots, each)
                    .ifPresent(hold -> {
                        holds.byAgent.put(target.agent(), hold);
                        holds.waves.put(target.agent(), target.wave());
                    });
            if (target.state().status() == TargetStatus.IN_PROGRESS
                    && !ApplyRules.awaitsValidationRetry(context, each)) {
                holds.moving.add(target.wave());
            }
        }
        return holds;
    }

    Optional<Hold> of(AgentId agent) {
        return Optional.ofNullable(byAgent.get(agent));
    }

    /**
     * Whether a target of the wave is being changed. A target that only has to stay healthy, or
     * whose validation timed out, does not count.
     */
    boolean isMoving(int wave) {
        return moving.contains(wave);
    }

    List<AgentId> ofWave(int wave) {
        return waves.entrySet().stream()
                .filter(entry -> entry.getValue() == wave)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<Hold> hold(
            DecisionContext context, ConcurrencySlots slots, TargetView view) {
        RolloutTarget target = view.target();
        boolean isBack = context.rollout().state().status() == RolloutStatus.ROLLING_BACK;
        Optional<Deferral> deferral = target.observations().deferral();
        if (isBack && RollbackRules.isDue(target) && deferral.isPresent()) {
            return deferral.map(each -> Hold.open(each.code(), each.since()));
        }
        Optional<Hold> obstacle = RollbackPass.obstacle(context, view);
        if (isBack && RollbackRules.isDue(target) && obstacle.isPresent()) {
            return obstacle;
        }
        Optional<Hold> offline = RollbackRules.untilConnected(context, view);
        if (isBack && RollbackRules.isDue(target) && offline.isPresent()) {
            return offline;
        }
        Optional<Verdict> verdict =
                switch (target.state().status()) {
                    case PENDING, WAITING_WINDOW -> Optional.of(waiting(context, slots, view));
                    case IN_PROGRESS, VERIFYING ->
                            Optional.of(
                                    isBack
                                            ? RollbackPass.judge(context, view)
                                            : ForwardPass.judge(context, view, target));
                    case SUCCEEDED, FAILED, SKIPPED, CANCELLED, ROLLED_BACK -> Optional.empty();
                };
        return verdict.filter(Hold.class::isInstance).map(Hold.class::cast);
    }

    private static Verdict waiting(
            DecisionContext context, ConcurrencySlots slots, TargetView view) {
        Rollout rollout = context.rollout();
        RolloutTarget target = view.target();
        Rollout.Wave wave = rollout.waves().get(target.wave());
        Instant since = rollout.request().createdAt();
        if (target.wave() > rollout.state().currentWave()) {
            return Hold.open(Code.WAVE, since);
        }
        switch (rollout.state().status()) {
            case PAUSED, FAILED -> {
                return Hold.open(Code.OPERATOR, rollout.state().updatedAt());
            }
            case WAITING_APPROVAL -> {
                return Hold.open(Code.APPROVAL, since);
            }
            case PENDING, RUNNING, ROLLING_BACK, COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED -> {}
        }
        Verdict verdict = TargetStarter.judge(context, new WaveDraft(wave, context.now()), view);
        return verdict instanceof Verdict.Ready
                ? TargetStarter.obstacle(context, slots, view)
                        .or(() -> told(target))
                        .<Verdict>map(code -> Hold.open(code, wave.startedAt().orElse(since)))
                        .orElse(verdict)
                : verdict;
    }

    /** What the executor said when it was asked last. */
    private static Optional<Code> told(RolloutTarget target) {
        String reason = target.state().reason();
        return reason.isEmpty() ? Optional.empty() : Optional.of(Code.of(reason));
    }
}
