package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The pause of a rollout that only a person ends: one that an operator has asked for, or one for a
 * {@link ChangeHold}. Pure.
 */
public final class OperatorPause {
    private static final String PAUSE = "pause";
    private static final int MAX_LISTED = 3;

    private OperatorPause() {}

    /** Whether the rollout has such a pause now. */
    public static boolean holds(Rollout rollout) {
        return rollout.state().status() == RolloutStatus.PAUSED
                && StatusCause.OPERATOR_PAUSE.isOf(rollout);
    }

    /** Whether it has one now, and has paused for the hold of an earlier stop. */
    public static boolean holdsCarried(Rollout rollout) {
        PauseNotes notes = rollout.notes().pause();
        return holds(rollout) && (notes.carried().isPresent() || !notes.holds().isEmpty());
    }

    /** Whether a resume of the rollout releases the hold: its own, or one that has paused it. */
    public static boolean isReleasedBy(Rollout rollout, ChangeHold hold) {
        PauseNotes notes = rollout.notes().pause();
        return hold.stopped(rollout.id().uuid())
                || notes.holds().contains(hold.id())
                // Earlier releases name only the stopped rollout.
                || notes.carried()
                        .filter(each -> hold.stopped(each.origin().orElse(each.from()).uuid()))
                        .isPresent();
    }

    /** Whether {@code rollout} has not started because it has the change of {@code origin}. */
    public static boolean holdsFor(Rollout rollout, Rollout origin) {
        return holds(rollout)
                && rollout.state().startedAt().isEmpty()
                && originOf(rollout).equals(Optional.of(origin.id()));
    }

    private static Optional<RolloutId> originOf(Rollout rollout) {
        return rollout.notes().pause().carried().flatMap(PauseNotes.Carried::origin);
    }

    private static Optional<RolloutId> originOf(List<ChangeHold> holds) {
        return holds.stream()
                .flatMap(hold -> hold.stop().rollout().stream())
                .findFirst()
                .map(RolloutId::new);
    }

    /** The notes of a rollout that pauses for these holds. */
    public static RolloutNotes naming(List<ChangeHold> holds, RolloutNotes notes) {
        PauseNotes named = notes.pause().plusHolds(holds.stream().map(ChangeHold::id).toList());
        return notes.withPause(_ ->
                originOf(holds)
                        .map(id -> named.withCarried(new PauseNotes.Carried(id, Optional.of(id))))
                        .orElse(named));
    }

    /** The rollout's status reason for a reader. Earlier releases need the ID in the stored one. */
    public static String shownReason(Rollout rollout) {
        return shown(rollout, rollout.state().reason());
    }

    /** The same for another text that quotes the status reason. */
    public static String shown(Rollout rollout, String reason) {
        return originOf(rollout).isPresent()
                ? reason.replaceAll("the change of rollout [0-9a-f-]{36}", "an earlier change")
                : reason;
    }

    /** The status reason of a rollout that pauses for these holds. */
    public static String reason(List<ChangeHold> holds) {
        int more = holds.size() - MAX_LISTED;
        return holds.stream()
                        .limit(MAX_LISTED)
                        .map(hold ->
                                (hold.stop().kind() == ChangeHold.Kind.RESTORE
                                                ? "it may have "
                                                : "it still has ")
                                        + change(hold))
                        .collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + Plural.of(more, "more held change") : "");
    }

    /** Such as {@code the change of rollout 019d…, which an operator paused: looks wrong}. */
    public static String change(ChangeHold hold) {
        ChangeHold.Stop stop = hold.stop();
        String change =
                stop.undoneCommit()
                        .map(commit -> "the change of commit " + ShortRevision.of(commit))
                        .or(() -> stop.rollout().map(id -> "the change of rollout " + id))
                        .orElse("a change");
        return switch (stop.kind()) {
            case PAUSE, ABORT, ROLLBACK, UNDO -> change + ", which an operator " + action(stop);
            case AUTOMATIC_ROLLBACK, FAILURE -> change + ", which " + action(stop);
            case RESTORE -> "a change that " + action(stop);
        };
    }

    private static String action(ChangeHold.Stop stop) {
        return switch (stop.kind()) {
                    case PAUSE -> "paused";
                    case ABORT -> "aborted";
                    case ROLLBACK -> "rolled back";
                    case UNDO -> "undid";
                    case AUTOMATIC_ROLLBACK -> "was rolled back automatically";
                    case FAILURE -> "failed";
                    case RESTORE -> "was stopped after the restored backup was made";
                }
                + (stop.reason().isEmpty() ? "" : ": " + stop.reason());
    }

    /** Marks the timeline entry of an operator's pause. */
    public static Value.Mapping details(String text) {
        return Value.ofTexts(Map.of(PAUSE, text));
    }

    /** Marks the entry of a pause for holds. A leader of release 0.7.0 passes that pause on. */
    public static Value.Mapping details(List<ChangeHold> holds) {
        Map<String, String> details = new HashMap<>(Map.of(PAUSE, action(holds.getFirst().stop())));
        originOf(holds).ifPresent(origin -> details.put("pausedRollout", origin.toString()));
        return Value.ofTexts(details);
    }

    static boolean isOf(RolloutEvent entry) {
        return entry.details().entries().containsKey(PAUSE);
    }
}
