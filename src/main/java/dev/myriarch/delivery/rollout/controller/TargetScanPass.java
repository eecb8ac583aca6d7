package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UnloadedTargetSummary;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.engine.RollbackRules;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.engine.TargetStarter;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The decisions of one tick of a {@link PagedTargetScan}. The updates of all pages go to the
 * executor at the end, because it takes one call at a time. They are only proposals: {@code
 * ExecutorSteps.ask} checks rules and slots again. Confined to the tick.
 */
final class TargetScanPass {
    private static final int ATTEMPTS = 20;

    private final RolloutView begin;
    private final PagedTargetScan.Store store;
    private final InstantSource clock;
    private final Map<Integer, List<Effect.Update>> updates = new TreeMap<>();
    private final Map<String, Integer> bySite = new HashMap<>();
    private Instant due = Verdict.NEVER;
    private int running;
    private int reserved;
    private int rollingBack;
    private int lost;

    TargetScanPass(RolloutView begin, PagedTargetScan.Store store, InstantSource clock) {
        this.begin = begin;
        this.store = store;
        this.clock = clock;
    }

    boolean hasRoom() {
        int most = begin.policy().maxConcurrent();
        return !begin.surroundings().executorBusy() && (most == 0 || running + reserved < most);
    }

    boolean hasUpdates() {
        return !updates.isEmpty();
    }

    Instant due() {
        return due;
    }

    /** False when the tick has to begin again. */
    boolean decide(List<AgentId> part) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            RolloutView view = store.view(part);
            if (hasMovedOn(view)) {
                return false;
            }
            // No part may end a rollback, so one target always counts as open.
            Decision decision =
                    decision(
                            view, new UnloadedTargetSummary(Verdict.NEVER, 1, 0, bySite, reserved));
            if (store.write(ofPart(view.rollout(), decision))) {
                note(view, decision);
                return true;
            }
        }
        return false;
    }

    /** Decides about the rollout itself. Empty when the tick has to begin again. */
    Optional<Decision> finish() {
        RolloutView view = store.view(List.of());
        Rollout.State state = view.rollout().state();
        // A rollback ends only on parts that were all read from the same state.
        boolean isUnsure =
                state.status() == RolloutStatus.ROLLING_BACK
                        && rollingBack == 0
                        && !state.updatedAt().equals(begin.rollout().state().updatedAt());
        if (hasMovedOn(view) || isUnsure) {
            return Optional.empty();
        }
        Decision last =
                decision(view, new UnloadedTargetSummary(due, rollingBack, lost, bySite, reserved));
        if (!store.write(last) || hasMovedOn(store.view(List.of()))) {
            return Optional.empty();
        }
        List<Effect> starts = new ArrayList<>();
        updates.forEach(
                (wave, all) -> starts.add(new Effect.StartUpdates(view.rollout().id(), wave, all)));
        return store.write(new Decision(List.of(), starts, last.wakeAt(), ""))
                ? Optional.of(last)
                : Optional.empty();
    }

    private boolean hasMovedOn(RolloutView view) {
        Rollout.State before = begin.rollout().state();
        Rollout.State now = view.rollout().state();
        return now.status() != before.status() || now.currentWave() != before.currentWave();
    }

    private Decision decision(RolloutView view, UnloadedTargetSummary unloaded) {
        EngineEvent tick = new EngineEvent.Tick(unloaded);
        Instant now = clock.instant();
        Decision decision = RolloutDecider.decide(view, tick, now);
        if (decision.rolloutChanges().noneMatch(RolloutChange.EndTargets.class::isInstance)) {
            return decision;
        }
        // A rollback begins, and has to take back all that the executor was asked for.
        Map<AgentId, TargetStatus> asked = store.outsideQueue(view.rollout());
        asked.values().removeIf(status -> !status.isOpen() || status.isRunning());
        view.targets().forEach(each -> asked.remove(each.target().agent()));
        List<TargetView> targets = new ArrayList<>(view.targets());
        targets.addAll(store.view(List.copyOf(asked.keySet())).targets());
        return RolloutDecider.decide(view.with(targets), tick, now);
    }

    /** Without the updates and the time to wake up, which {@link #finish} has for all parts. */
    private static Decision ofPart(Rollout rollout, Decision decision) {
        boolean onlyWakes =
                decision.rolloutChanges()
                        .allMatch(change ->
                                change instanceof RolloutChange.SetProgress set
                                        && set.currentWave() == rollout.state().currentWave()
                                        && set.annotations().equals(rollout.annotations()));
        return new Decision(
                onlyWakes ? List.of() : decision.changes(),
                decision.effects().stream()
                        .filter(effect -> !(effect instanceof Effect.StartUpdates))
                        .toList(),
                decision.wakeAt(),
                decision.reason());
    }

    private void note(RolloutView view, Decision decision) {
        decision.wakeAt().ifPresent(this::dueBy);
        Set<AgentId> proposed = new HashSet<>();
        for (Effect effect : decision.effects()) {
            if (effect instanceof Effect.StartUpdates start) {
                updates.computeIfAbsent(start.wave(), _ -> new ArrayList<>())
                        .addAll(start.updates());
                start.updates().forEach(update -> proposed.add(update.agent()));
            }
        }
        Map<AgentId, RolloutTarget> written = decision.writtenTargets();
        for (TargetView each : view.targets()) {
            AgentId agent = each.target().agent();
            count(
                    written.getOrDefault(agent, each.target()),
                    each.agent(),
                    proposed.contains(agent));
        }
    }

    private void count(RolloutTarget target, Optional<AgentView> agent, boolean isProposed) {
        boolean isRunning = target.state().status().isRunning();
        boolean reserves =
                TargetStarter.isWaiting(target)
                        && (isProposed
                                || target.hasSlot()
                                || target.observations().pausedUntil(clock.instant()).isPresent());
        running += isRunning ? 1 : 0;
        reserved += reserves ? 1 : 0;
        rollingBack += RollbackRules.isDue(target) || RollbackRules.isRollingBack(target) ? 1 : 0;
        lost += RollbackRules.isLost(target) ? 1 : 0;
        if (isRunning || reserves) {
            agent.ifPresent(each -> bySite.merge(each.place().site(), 1, Integer::sum));
        }
    }

    /** The next tick has to come by then. */
    void dueBy(Instant latest) {
        due = latest.isBefore(due) ? latest : due;
    }
}
