package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.RollbackNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.RolloutTarget.State;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Decision;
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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * One tick of a rollout that is rolling back: every target that was started, here or by an earlier
 * rollout that did not prove its change, gets its previous configuration or version.
 */
public final class RollbackPass {

    private static final String SKIPPED =
            "agents without a known earlier configuration were skipped, and not rolled back; revert the change in Git";

    private RollbackPass() {}

    /**
     * From now on each tick goes on with it.
     *
     * @param allowsUnmasked whether a person has consented to the loss of masking
     */
    static void begin(RolloutDraft draft, String text, boolean allowsUnmasked) {
        draft.note(notes ->
                notes.withProgress(each -> each.with(RollbackNotes.begun(allowsUnmasked))));
        ExecutorSteps.cancelAsked(draft);
        includeMerging(draft);
        draft.change(
                new RolloutChange.EndTargets(
                        EnumSet.of(TargetStatus.PENDING, TargetStatus.WAITING_WINDOW),
                        TargetStatus.CANCELLED,
                        TargetReason.ROLLBACK.text()));
        draft.set(RolloutStatus.ROLLING_BACK, "rolling_back", "warning", text);
        draft.notify("rollout.rolling_back", text);
        draft.wake(draft.context().now());
    }

    /**
     * A request may have been merged since the last look, and a paused rollout does not look at
     * all. Its targets count as started, so the executor checks their files.
     */
    private static void includeMerging(RolloutDraft draft) {
        DecisionContext context = draft.context();
        for (TargetView each : context.targets()) {
            RolloutTarget target = each.target();
            if (TargetStarter.isWaiting(target) && StartRules.isMerging(target)) {
                draft.update(
                        each,
                        target.with(
                                target.state().started(context.now(), Optional.empty()),
                                target.observations().notBegun()));
            }
        }
    }

    static Decision decide(RolloutView view, UnloadedTargetSummary unloaded, Instant now) {
        RolloutDraft draft = new RolloutDraft(view, now);
        draft.besides(unloaded);
        List<Update> updates = new ArrayList<>();
        int open = unloaded.open();
        int lost = unloaded.lost();
        boolean oneAtATime = view.policy().gates().oneAtATime();
        boolean hasRestarted = false;
        for (TargetView each : oneAtATime ? worstFirst(view.targets()) : view.targets()) {
            RolloutTarget target = each.target();
            if (RollbackRules.isDue(target)) {
                boolean waits =
                        (oneAtATime && hasRestarted) || obstacle(draft.context(), each).isPresent();
                int asked = updates.size();
                target = startRollback(draft, each, waits, updates);
                hasRestarted |=
                        RollbackRules.isRollingBack(target)
                                || (updates.size() > asked && !target.hasSlot());
            } else if (RollbackRules.isRollingBack(target)) {
                target = watch(draft, each);
            }
            open += RollbackRules.isDue(target) || RollbackRules.isRollingBack(target) ? 1 : 0;
            lost += RollbackRules.isLost(target) ? 1 : 0;
        }
        if (!updates.isEmpty()) {
            draft.effect(
                    new Effect.StartUpdates(view.rollout().id(), draft.currentWave(), updates));
        }
        if (open == 0) {
            end(draft, lost);
        }
        return draft.decision();
    }

    /** The agents that the change harms most get the first turns. */
    private static List<TargetView> worstFirst(List<TargetView> targets) {
        Comparator<TargetView> failedFirst =
                Comparator.comparing(each -> each.target().state().status() != TargetStatus.FAILED);
        return targets.stream().sorted(failedFirst).toList();
    }

    private static void end(RolloutDraft draft, int lost) {
        Rollout rollout = draft.context().rollout();
        List<String> parts = new ArrayList<>(draft.notes().progress().rollback().texts(rollout));
        parts.addFirst(lost == 0 ? result(draft) : lost + " agents could not be rolled back");
        String text = String.join("; ", parts);
        if (lost == 0) {
            draft.set(RolloutStatus.ROLLED_BACK, "rolled_back", "info", text);
            draft.notify("rollout.rolled_back", text);
        } else {

            draft.set(RolloutStatus.FAILED, "failed", "error", text);
            draft.notify("rollout.failed", text);
        }
    }

    /** Of a rollback in which no target failed. */
    private static String result(RolloutDraft draft) {
        boolean hasSkipped = hasSkipped(draft);
        String done =
                draft.notes().progress().rollback().masked().isEmpty()
                        ? "all agents of this rollout were rolled back"
                        : "the rollback is incomplete";
        return draft.notes()
                .plan()
                .keptText()
                .map(kept ->
                        "this change was rolled back, but "
                                + kept
                                + (hasSkipped ? "; " + SKIPPED : ""))
                .orElse(hasSkipped ? SKIPPED : done);
    }

    /** The target as it is then; the same one while it cannot be rolled back yet. */
    private static RolloutTarget startRollback(
            RolloutDraft draft, TargetView view, boolean waits, List<Update> updates) {
        DecisionContext context = draft.context();
        RolloutTarget target = view.target();
        Becomes next =
                DepartedAgentRules.of(context, view, TargetStatus.SKIPPED)
                        .map(Becomes.class::cast)
                        .map(gone ->
                                new Becomes(
                                        gone.state(),
                                        gone.observations().marked(Observations.Mark.NONE)))
                        .orElseGet(() -> rollingBack(context, target, view.agent().orElseThrow()));
        TargetStatus status = next.state().status();
        if (next.state().reason().equals(TargetReason.NOTHING_BEFORE.text())
                && lacksEarlierConfig(context, target, view.agent().orElseThrow())
                && !hasSkipped(draft)) {
            draft.note(notes -> notes.with(RolloutFlag.NOT_ROLLED_BACK));
        }
        if (status == TargetStatus.SKIPPED || status == TargetStatus.CANCELLED) {
            return updated(draft, view, next);
        }
        if (context.surroundings().executorBusy()) {
            return target;
        }
        Optional<Hold> offline =
                RollbackRules.untilConnected(context, view)
                        .filter(_ -> status == TargetStatus.IN_PROGRESS);
        if (waits || offline.filter(hold -> context.now().isBefore(hold.until())).isPresent()) {
            draft.wake(awaitingTurn(context, view).until());
            return target;
        }
        if (offline.isPresent()) {
            return updated(
                    draft,
                    view,
                    RollbackRules.stayedOffline(
                            context, target.with(next.state(), next.observations())));
        }
        if (context.kind().isVersioned()) {
            target.observations()
                    .pausedUntil(context.now())
                    .ifPresentOrElse(
                            draft::wake, () -> updates.add(ExecutorSteps.next(target, true)));
            return target;
        }
        draft.offer(view.agent().orElseThrow(), target.refs().from());
        draft.wake(context.now().plus(context.policy().timing().applyTimeout()));
        return updated(draft, view, next);
    }

    /**
     * What holds up a target that is due. An updater has one offer, so a rollback waits until that
     * of another rollout is installed. A target that has the updater never waits, so there is no
     * deadlock.
     */
    public static Optional<Hold> obstacle(DecisionContext context, TargetView view) {
        RolloutTarget target = view.target();
        boolean hasUpdater =
                target.hasSlot() || target.state().status() == TargetStatus.IN_PROGRESS;
        Hold turn = awaitingTurn(context, view);
        if (context.needsUpdater() && !hasUpdater && view.isBusyElsewhere(context.now())) {
            return Optional.of(new Hold(Waiting.Code.OTHER_ROLLOUT, turn.since(), turn.until()));
        }
        return Optional.of(turn).filter(_ -> StartRules.awaitsPeer(context, view));
    }

    /** The wait of a target that is due while another agent restarts. */
    public static Hold awaitingTurn(DecisionContext context, TargetView view) {
        return StartRules.untilPeerIsBack(context, view, context.rollout().state().updatedAt());
    }

    /** What becomes of a target that is sent back now. */
    private static Becomes rollingBack(
            DecisionContext context, RolloutTarget target, AgentView agent) {
        State state =
                target.observations().isUnproven()
                        ? target.state().started(context.now(), Optional.empty())
                        : RollbackRules.withoutOfflineWait(target, context.now());
        String from = target.refs().from();
        if (context.kind() == RolloutKind.CONFIG
                && TargetRefMatcher.has(context.kind(), agent, from)) {
            // It never got to what it was offered, and must not be offered that any more.
            return new Becomes(
                    state.ended(TargetStatus.ROLLED_BACK, "", state.message(), context.now()),
                    target.observations().returningSince(context.now()));
        }
        // After a change back in Git, both may be the same.
        return from.isEmpty()
                        || from.equals(target.refs().to())
                        || lacksEarlierConfig(context, target, agent)
                ? new Becomes(
                        state.ended(
                                TargetStatus.SKIPPED,
                                TargetReason.NOTHING_BEFORE.text(),
                                "the agent has nothing to roll back to, so it stays as it is",
                                context.now()),
                        target.observations())
                : new Becomes(
                        state.returning(), target.observations().returningSince(context.now()));
    }

    /** A rollout in a restored backup does not know what an agent has run since. */
    private static boolean lacksEarlierConfig(
            DecisionContext context, RolloutTarget target, AgentView agent) {
        return context.kind() == RolloutKind.CONFIG
                && (target.refs().from().isEmpty() || agent.wanted().restore().keepsConfig());
    }

    private static boolean hasSkipped(RolloutDraft draft) {
        return draft.notes().has(RolloutFlag.NOT_ROLLED_BACK);
    }

    private static RolloutTarget watch(RolloutDraft draft, TargetView view) {
        DecisionContext context = draft.context();
        RolloutTarget target = view.target();
        return switch (judge(context, view)) {
            case Hold hold -> {
                draft.wake(hold.until());
                yield target;
            }
            case Becomes next -> updated(draft, view, next);
            case Verdict.Ready _ -> target;
        };
    }

    /** The rules for a target that was sent back. */
    public static Verdict judge(DecisionContext context, TargetView view) {
        return DepartedAgentRules.of(context, view, TargetStatus.SKIPPED)
                .orElseGet(() ->
                        RollbackRules.judge(context, view.target(), view.agent().orElseThrow()));
    }

    private static RolloutTarget updated(RolloutDraft draft, TargetView view, Becomes next) {
        RolloutTarget after = view.target().with(next.state(), next.observations());
        draft.update(view, after);
        return after;
    }
}
