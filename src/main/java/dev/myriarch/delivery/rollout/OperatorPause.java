package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Optional;

/**
 * A pause that an operator has requested and not ended, or an operator's rollback of a commit's
 * configuration. It is read from the timeline, so it also counts if a replica of an earlier release
 * wrote it.
 *
 * @param rollout the one that is paused, or was when it ended
 * @param origin the one that the operator paused or rolled back, whose change the pause holds back
 * @param text such as {@code paused: looks wrong} or {@code rolled back}
 */
public record OperatorPause(RolloutId rollout, String fleet, RolloutId origin, String text) {
    /** The notes of the rollout that takes the pause over. */
    public RolloutNotes addTo(RolloutNotes notes) {
        return notes.withPause(
                pause -> pause.withCarried(new PauseNotes.Carried(rollout, Optional.of(origin))));
    }

    private static Optional<RolloutId> originOf(Rollout rollout) {
        return rollout.notes().pause().carried().flatMap(PauseNotes.Carried::origin);
    }

    /** Whether an operator's pause, its own or an earlier rollout's, holds the rollout now. */
    public static boolean holds(Rollout rollout) {
        return rollout.state().status() == RolloutStatus.PAUSED
                && StatusCause.OPERATOR_PAUSE.isOf(rollout);
    }

    /** Whether it holds a rollout that took over an earlier pause or rollback. */
    public static boolean holdsCarried(Rollout rollout) {
        return holds(rollout) && rollout.notes().pause().carried().isPresent();
    }

    /** Whether {@code rollout} has not started because it has the change of {@code origin}. */
    public static boolean holdsFor(Rollout rollout, Rollout origin) {
        return holds(rollout)
                && rollout.state().startedAt().isEmpty()
                && originOf(rollout).equals(Optional.of(origin.id()));
    }

    /** The rollout's status reason for a reader. Earlier releases need the ID in the stored one. */
    public static String shownReason(Rollout rollout) {
        return shown(rollout, rollout.state().reason());
    }

    /** The same for another text that quotes the status reason. */
    public static String shown(Rollout rollout, String reason) {
        return originOf(rollout)
                .map(origin ->
                        reason.replace("the change of rollout " + origin, "an earlier change"))
                .orElse(reason);
    }

    /** The status reason of the rollout that takes the pause over. */
    public String carriedReason() {
        return "it still has the change of rollout %s, which an operator %s"
                .formatted(origin, text);
    }

    /** Marks the timeline entry of an operator's pause. */
    public static Value.Mapping details(String text) {
        return Value.ofTexts(Map.of("pause", text));
    }

    /** For the timeline of the rollout that takes the pause over. */
    public Value.Mapping details() {
        return Value.ofTexts(Map.of("pausedRollout", origin.toString(), "pause", text));
    }
}
