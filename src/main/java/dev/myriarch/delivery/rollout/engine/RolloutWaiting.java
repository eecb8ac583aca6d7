package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.decision.CheckTexts;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Why a rollout does not move, by the same rules that decide about it.
 *
 * @param rollout empty while something happens
 * @param waves the same for each wave
 * @param targets of the view that wait for something
 */
public record RolloutWaiting(
        Optional<Waiting> rollout, List<Optional<Waiting>> waves, Map<AgentId, Waiting> targets) {
    public RolloutWaiting {
        waves = List.copyOf(waves);
        targets = Collections.unmodifiableMap(new HashMap<>(targets));
    }

    /**
     * @param view with the targets that are asked for; for rollout and waves those of a tick. Of
     *     targets that are ready it says what stands in the way as if they were next
     */
    public static RolloutWaiting of(RolloutView view, Instant now) {
        if (!view.rollout().state().status().isLive()) {
            List<Optional<Waiting>> none =
                    Collections.nCopies(view.rollout().waves().size(), Optional.empty());
            return new RolloutWaiting(Optional.empty(), none, Map.of());
        }
        DecisionContext context = new DecisionContext(view, now.truncatedTo(ChronoUnit.MICROS));
        TargetHolds holds = TargetHolds.of(context, view);
        Map<AgentId, Waiting> targets = new HashMap<>();
        for (TargetView each : view.targets()) {
            AgentId agent = each.target().agent();
            holds.of(agent)
                    .ifPresent(
                            hold -> targets.put(agent, WaitingTexts.target(context, each, hold)));
        }
        List<Optional<Waiting>> waves = new ArrayList<>();
        for (int wave = 0; wave < view.rollout().waves().size(); wave++) {
            waves.add(wave(context, wave, holds, targets));
        }
        return new RolloutWaiting(rollout(context, waves, targets), waves, targets);
    }

    private static Optional<Waiting> rollout(
            DecisionContext context, List<Optional<Waiting>> waves, Map<AgentId, Waiting> targets) {
        Rollout.State state = context.rollout().state();
        if (!context.surroundings().hasLeader()) {
            return Optional.of(WaitingTexts.leader(state));
        }
        if (context.surroundings().readOnly()) {
            return Optional.of(WaitingTexts.readOnly(state));
        }
        return switch (state.status()) {
            case PAUSED, FAILED -> Optional.of(WaitingTexts.operator(context.rollout()));
            case PENDING, RUNNING, WAITING_APPROVAL ->
                    waves.get(
                            CheckSteps.reopened(context.rollout(), context.policy())
                                    .orElse(state.currentWave()));
            case ROLLING_BACK ->
                    targets.values().stream()
                            .filter(each -> each.code() == Waiting.Code.MERGE)
                            .min(Comparator.comparing(Waiting::since).thenComparing(Waiting::text));
            case COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED -> Optional.empty();
        };
    }

    private static Optional<Waiting> wave(
            DecisionContext context, int index, TargetHolds holds, Map<AgentId, Waiting> targets) {
        Rollout.Wave wave = context.rollout().waves().get(index);
        return switch (wave.status()) {
            case PENDING ->
                    index > context.rollout().state().currentWave()
                            ? Optional.of(WaitingTexts.laterWave(context.rollout()))
                            : Optional.empty();
            case WAITING_APPROVAL -> Optional.of(WaitingTexts.approval(context.rollout(), index));
            case RUNNING ->
                    holds.isMoving(index)
                            ? Optional.empty()
                            : first(index, holds, targets)
                                    .or(() -> AnalysisSteps.waiting(context))
                                    .or(() -> CheckTexts.waiting(context, index));
            case COMPLETED, FAILED, SKIPPED -> Optional.empty();
        };
    }

    /**
     * What ends first stands for the whole wave; a backlog, an exporter or a missing secret also
     * delays those that await a trial.
     */
    private static Optional<Waiting> first(
            int wave, TargetHolds holds, Map<AgentId, Waiting> targets) {
        return holds.ofWave(wave).stream()
                .map(targets::get)
                .min(
                        Comparator.comparing((Waiting each) -> each.until().orElse(Instant.MAX))
                                .thenComparing(each -> each.code() != Waiting.Code.EXPORTER)
                                .thenComparing(each -> each.code() != Waiting.Code.BACKLOG)
                                .thenComparing(each -> each.code() != Waiting.Code.SECRET)
                                .thenComparing(Waiting::text));
    }
}
