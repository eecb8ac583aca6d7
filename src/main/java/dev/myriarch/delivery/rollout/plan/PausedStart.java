package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.StatusCause;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.fleet.assignment.ChangeHold;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds to a plan the pause of a rollout for {@link ChangeHold}s. Pure. */
public final class PausedStart {
    private PausedStart() {}

    /**
     * If the plan already pauses the rollout for a rejected configuration, the reason names both
     * causes, because one resume ends both.
     *
     * @param rollout one that the plan creates, or a live one that is not paused
     * @param holds empty to leave the plan as it is
     */
    public static Decision of(Decision plan, Rollout rollout, List<ChangeHold> holds, Instant now) {
        if (holds.isEmpty()) {
            return plan;
        }
        List<Change> changes = new ArrayList<>();
        List<RolloutChange> writes = new ArrayList<>();
        for (Change change : plan.changes()) {
            if (change instanceof Change.OfRollout of && of.rollout().equals(rollout.id())) {
                writes.addAll(of.changes());
            } else {
                changes.add(change);
            }
        }
        String text = OperatorPause.reason(holds);
        String reason = text;
        RolloutStatus status = rollout.state().status();
        RolloutNotes notes = rollout.notes();
        for (RolloutChange write : writes) {
            if (write instanceof RolloutChange.SetStatus set) {
                status = set.next();
                reason = set.reason() + "; " + text;
            } else if (write instanceof RolloutChange.SetProgress set) {
                notes = set.notes();
            }
        }
        writes.add(new RolloutChange.SetStatus(status, RolloutStatus.PAUSED, reason));
        writes.add(
                new RolloutChange.SetProgress(
                        RolloutStatus.PAUSED,
                        rollout.state().currentWave(),
                        Optional.empty(),
                        StatusCause.OPERATOR_PAUSE.addTo(
                                OperatorPause.naming(holds, notes), reason)));
        writes.add(
                new RolloutChange.AddEvent(
                        new RolloutEvent(
                                now,
                                "paused",
                                "info",
                                Optional.empty(),
                                Optional.empty(),
                                "system",
                                text,
                                OperatorPause.details(holds))));
        changes.add(new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), writes));
        List<Effect> effects = new ArrayList<>(plan.effects());
        if (status != RolloutStatus.PAUSED) {
            effects.add(new Effect.Notify(rollout.id(), "rollout.paused", text));
        }
        return new Decision(changes, effects, plan.wakeAt(), plan.reason());
    }
}
