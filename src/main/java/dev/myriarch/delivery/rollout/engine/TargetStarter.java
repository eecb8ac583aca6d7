package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.RolloutTarget.State;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.DecisionContext;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.Effect.Update;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UnloadedTargetSummary;
import dev.myriarch.delivery.rollout.decision.Verdict;
import dev.myriarch.delivery.rollout.decision.Verdict.Becomes;
import dev.myriarch.delivery.rollout.decision.Verdict.Hold;
import dev.myriarch.fleet.agent.ConfigFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Starts the eligible targets, up to the concurrency limits of the policy. Confined to one
 * decision.
 */
public final class TargetStarter {
    private static final Duration LONG_BACKLOG_WAIT = Duration.ofMinutes(15);

    private final RolloutDraft draft;
    private final ConcurrencySlots slots;
    private final Map<Integer, List<Update>> updates = new TreeMap<>();

    private TargetStarter(RolloutDraft draft, ConcurrencySlots slots) {
        this.draft = draft;
        this.slots = slots;
    }

    static void start(RolloutDraft draft, RolloutView view, UnloadedTargetSummary unloaded) {
        int running = draft.waves().stream().mapToInt(WaveDraft::running).sum();
        TargetStarter starter =
                new TargetStarter(
                        draft,
                        ConcurrencySlots.of(view, running + unloaded.reserved(), draft::statusOf)
                                .besides(unloaded.runningBySite()));
        boolean awaitedAgent = WaveSteps.awaitsAgent(draft);
        List<Waiting> waiting = starter.settle(view, awaitedAgent);
        if (ForwardPass.failedWave(draft).isPresent()) {
            // Some cannot start at all, and these are enough to stop the others.
            draft.wake(draft.context().now());
            return;
        }
        waiting.forEach(each -> starter.consider(each.view(), each.verdict()));
        starter.updates.forEach((wave, each) ->
                draft.effect(new Effect.StartUpdates(view.rollout().id(), wave, each)));
        // When the last target of an earlier wave has just ended, no grace period has a timer yet.
        boolean beginsToAwait = !awaitedAgent && WaveSteps.awaitsAgent(draft);
        if (WaveSteps.isDue(draft) || beginsToAwait || !hasTargets(draft, view)) {
            draft.wake(draft.context().now());
        }
    }

    /** Ends the targets that can no longer start, and returns the verdicts for the rest. */
    private List<Waiting> settle(RolloutView view, boolean awaitsAgent) {
        List<Waiting> waiting = new ArrayList<>();
        Map<Update, String> left = new HashMap<>();
        for (TargetView each : view.targets()) {
            RolloutTarget target = each.target();
            WaveDraft wave = draft.waves().get(target.wave());
            boolean mayBeSkipped =
                    awaitsAgent && target.wave() == draft.currentWave() && !isConnected(each);
            if (!isWaiting(target) || !(wave.hasBegun() || mayBeSkipped)) {
                continue;
            }
            Verdict verdict = judge(draft.context(), wave, each);
            if (verdict instanceof Becomes(var state, var seen)) {
                draft.update(each, target.with(state, seen));
                if (StartRules.isMerging(target)) {
                    left.put(ExecutorSteps.next(target, false), "");
                }
            } else {
                waiting.add(new Waiting(each, verdict));
            }
        }
        if (!left.isEmpty()) {
            draft.effect(new Effect.CancelUpdates(view.rollout().id(), left));
        }
        return waiting;
    }

    private record Waiting(TargetView view, Verdict verdict) {}

    private void consider(TargetView view, Verdict verdict) {
        switch (verdict) {
            case Hold hold -> {
                draft.wake(hold.until());
                if (hold.code() == Code.BACKLOG || hold.code() == Code.EXPORTER) {
                    notifyOfLongWait(view, hold);
                }
                boolean isTime = hold.code() == Code.WINDOW || hold.code() == Code.FREEZE;
                keep(view, isTime ? TargetStatus.WAITING_WINDOW : TargetStatus.PENDING);
            }
            case Becomes _ -> throw new IllegalStateException("it was settled before");
            case Verdict.Ready _ -> {
                AgentView agent = view.agent().orElseThrow();
                if (obstacle(draft.context(), slots, view).isPresent()) {
                    keep(view, TargetStatus.PENDING);
                } else {
                    if (!view.target().hasSlot()) {
                        slots.take(agent.place().site());
                    }
                    start(view, agent);
                }
            }
        }
    }

    /**
     * Once in each wave, for the first target whose backlog or exporter problem does not go away.
     */
    private void notifyOfLongWait(TargetView view, Hold hold) {
        int wave = draft.currentWave();
        if (draft.context().now().isBefore(hold.since().plus(LONG_BACKLOG_WAIT))
                || draft.notes().progress().notifiedBacklogWave().equals(OptionalInt.of(wave))) {
            return;
        }
        String text =
                "the rollout has waited for %s for over %d minutes: %s"
                        .formatted(
                                hold.code() == Code.BACKLOG ? "a backlog" : "an exporter",
                                LONG_BACKLOG_WAIT.toMinutes(),
                                WaitingTexts.text(draft.context(), view, hold.code()));
        draft.note(notes -> notes.withProgress(each -> each.withNotifiedBacklog(wave)));
        draft.event(
                "backlog_awaited",
                "warning",
                Optional.of(view.target().wave()),
                Optional.of(view.target().agent()),
                text);
        draft.notify("rollout.stuck", text);
    }

    private void start(TargetView view, AgentView agent) {
        if (draft.context().rollout().isRestart()) {
            RestartRules.start(draft, view, agent);
            return;
        }
        RolloutTarget target = view.target();
        switch (draft.context().kind()) {
            case CONFIG -> offer(view, agent);
            // It keeps its slot during a pause, or the whole wave would be asked for in turn.
            case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                    target.observations()
                            .pausedUntil(draft.context().now())
                            .ifPresentOrElse(draft::wake, () -> ask(target));
        }
    }

    private void ask(RolloutTarget target) {
        updates.computeIfAbsent(target.wave(), _ -> new ArrayList<>())
                .add(ExecutorSteps.next(target, false));
    }

    public static boolean isWaiting(RolloutTarget target) {
        return target.state().status() == TargetStatus.PENDING
                || target.state().status() == TargetStatus.WAITING_WINDOW;
    }

    public static boolean isConnected(TargetView view) {
        return view.agent().filter(agent -> agent.link().online()).isPresent();
    }

    /** Whether the rules let a target start, apart from how many change at the same time. */
    static boolean isReady(RolloutDraft draft, TargetView view) {
        WaveDraft wave = draft.waves().get(view.target().wave());
        return isWaiting(view.target())
                && wave.hasBegun()
                && judge(draft.context(), wave, view) instanceof Verdict.Ready;
    }

    /** The rules for a target that was not started. */
    public static Verdict judge(DecisionContext context, WaveDraft wave, TargetView view) {
        return DepartedAgentRules.of(context, view, TargetStatus.CANCELLED)
                .orElseGet(() -> StartRules.judge(context, wave.startedAt(), view));
    }

    /** Why a target that is ready does not start all the same. */
    static Optional<Code> obstacle(
            DecisionContext context, ConcurrencySlots slots, TargetView view) {
        if (context.surroundings().readOnly()) {
            return Optional.of(Code.READ_ONLY);
        }
        if (context.surroundings().executorBusy()) {
            return Optional.of(Code.EXECUTOR);
        }
        return view.target().hasSlot()
                ? Optional.empty()
                : slots.obstacle(view.agent().orElseThrow().place().site());
    }

    private void keep(TargetView view, TargetStatus status) {
        State state = view.target().state();
        if (state.status() != status) {
            draft.update(view, view.target().with(state.waiting(status, "", "")));
        }
    }

    private void offer(TargetView view, AgentView agent) {
        DecisionContext context = draft.context();
        String from = view.target().refs().from();
        // A restored backup's configuration can lack changes that the agent has long had.
        boolean isOutdated =
                switch (agent.wanted().restore()) {
                    case NONE -> false;
                    case UNKNOWN -> true;
                    case MATCHES, KEPT, DUE -> !TargetRefMatcher.has(context.kind(), agent, from);
                };
        RolloutTarget target =
                isOutdated || hasRefusedWayBack(view.target(), agent)
                        ? view.target().withoutWayBack()
                        : view.target();
        draft.offer(agent, target.refs().to());
        draft.update(
                view,
                target.with(
                        target.state().started(context.now(), Optional.empty()),
                        target.observations().started(TargetRefMatcher.condition(context, agent))));
        // With another attempt the agent may have it already.
        boolean hasIt = TargetRefMatcher.has(context.kind(), agent, target.refs().to());
        Duration next = hasIt ? Duration.ZERO : context.policy().timing().applyTimeout();
        draft.wake(context.now().plus(next));
    }

    /**
     * Since the planning, the agent may have refused the configuration to go back to. A timeout
     * after an earlier attempt is no refusal: a busy host times out on the change and then on its
     * rollback, and the analysis needs that configuration to know what changes.
     */
    private static boolean hasRefusedWayBack(RolloutTarget target, AgentView agent) {
        if (!TargetRefMatcher.is(agent.wanted().failed(), target.refs().from())) {
            return false;
        }
        boolean isTimeout =
                TargetRefMatcher.isValidationTimeout(agent)
                        || TargetRefMatcher.configError(agent)
                                .startsWith(ConfigFailure.APPLY_TIMEOUT);
        return target.state().attempt() == 0 || !isTimeout;
    }

    /** The view of a wave that begins only now may lack its targets. */
    private static boolean hasTargets(RolloutDraft draft, RolloutView view) {
        return draft.currentWave() == view.rollout().state().currentWave();
    }
}
