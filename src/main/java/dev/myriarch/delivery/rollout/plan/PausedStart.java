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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the rollout that a plan creates start with an operator's earlier pause. Pure. */
public final class PausedStart {
    private PausedStart() {}

    /**
     * If the plan already pauses the rollout for a rejected configuration, the reason names both
     * causes, because one resume ends both.
     */
    public static Decision of(Decision plan, Rollout created, OperatorPause pause, Instant now) {
        List<Change> changes = new ArrayList<>();
        List<RolloutChange> writes = new ArrayList<>();
        for (Change change : plan.changes()) {
            if (change instanceof Change.OfRollout of && of.rollout().equals(created.id())) {
                writes.addAll(of.changes());
            } else {
                changes.add(change);
            }
        }
        String text = pause.carriedReason();
        String reason = text;
        RolloutStatus status = created.state().status();
        RolloutNotes notes = created.notes();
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
                        0,
                        Optional.empty(),
                        StatusCause.OPERATOR_PAUSE.addTo(pause.addTo(notes), reason)));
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
                                pause.details())));
        changes.add(new Change.OfRollout(created.id(), created.state().updatedAt(), writes));
        List<Effect> effects = new ArrayList<>(plan.effects());
        if (status != RolloutStatus.PAUSED) {
            effects.add(new Effect.Notify(created.id(), "rollout.paused", text));
        }
        return new Decision(changes, effects, plan.wakeAt(), plan.reason());
    }
}
