package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.fleet.assignment.ChangeHold;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides which live rollouts of a restored backup must not continue. The planner checks the others
 * against Git. Pure.
 */
public final class RestoredRollouts {
    private RestoredRollouts() {}

    /** The status with which the rollout ends; empty if it stays. */
    public static Optional<RolloutStatus> end(Rollout rollout, Instant restoredAt) {
        RolloutStatus status = rollout.state().status();
        if (!rollout.request().createdAt().isBefore(restoredAt)) {
            return Optional.empty();
        }
        // Not superseded, or the planner would start the change that was rolled back again.
        if (status == RolloutStatus.ROLLING_BACK || rollout.isRestart()) {
            return Optional.of(RolloutStatus.ABORTED);
        }
        // A host has kept its previous version of these, and installs it without a download.
        RolloutKind kind = rollout.change().kind();
        return kind == RolloutKind.CONNECTION
                        || (kind == RolloutKind.SECRETS && !status.isStopped())
                ? Optional.of(RolloutStatus.SUPERSEDED)
                : Optional.empty();
    }

    /**
     * Pauses the rollout of a commit, which an operator may have stopped after the backup.
     *
     * @param holds those of the restore
     */
    public static Optional<Decision> pause(Rollout rollout, List<ChangeHold> holds, Instant now) {
        List<ChangeHold> own =
                holds.stream()
                        .filter(each -> each.fleet().equals(rollout.change().fleet()))
                        .toList();
        boolean pauses =
                !own.isEmpty()
                        && rollout.change().kind() == RolloutKind.CONFIG
                        && rollout.purpose() == RolloutPurpose.CHANGE
                        && !rollout.state().status().isStopped()
                        && rollout.state().status() != RolloutStatus.ROLLING_BACK;
        Decision nothing = Decision.nothing(Optional.empty(), "");
        return pauses ? Optional.of(PausedStart.of(nothing, rollout, own, now)) : Optional.empty();
    }

    public static Decision decision(
            Rollout rollout, RolloutStatus end, String reason, Instant now) {
        TargetReason cancelled =
                end == RolloutStatus.ABORTED ? TargetReason.ABORTED : TargetReason.SUPERSEDED;
        List<RolloutChange> changes =
                List.of(
                        new RolloutChange.EndTargets(
                                TargetStatus.OPEN, TargetStatus.CANCELLED, cancelled.text()),
                        new RolloutChange.SetStatus(rollout.state().status(), end, reason),
                        new RolloutChange.AddEvent(RolloutEvent.bySystem(now, end.text(), reason)));
        return new Decision(
                List.of(new Change.OfRollout(rollout.id(), rollout.state().updatedAt(), changes)),
                List.of(),
                Optional.empty(),
                reason);
    }
}
