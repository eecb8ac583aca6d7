package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.names.ShortRevision;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What was found when the rollout was created.
 *
 * @param previousRevision the last good one that the rollout replaces, to which the fleet can
 *     return
 * @param keptRevision an earlier one whose rollout succeeded on some agents and never completed. A
 *     rollback leaves them on it unless it is held: they may be most of the fleet, and would all
 *     restart at once because another change failed.
 * @param uncheckedWave needs an approval, because the change removes self-telemetry and alters a
 *     pipeline
 * @param carriedApprovalWave needs an approval, because its agents awaited one in an earlier
 *     rollout
 * @param newReferences the most common first; the store adds them to a new rollout
 */
public record PlanNotes(
        Optional<String> previousRevision,
        Optional<String> keptRevision,
        OptionalInt uncheckedWave,
        OptionalInt carriedApprovalWave,
        List<NewReference> newReferences) {
    public static final PlanNotes NONE =
            new PlanNotes(
                    Optional.empty(),
                    Optional.empty(),
                    OptionalInt.empty(),
                    OptionalInt.empty(),
                    List.of());

    public PlanNotes {
        newReferences = List.copyOf(newReferences);
    }

    public PlanNotes withRevisions(Optional<String> previous, Optional<String> kept) {
        return new PlanNotes(previous, kept, uncheckedWave, carriedApprovalWave, newReferences);
    }

    public PlanNotes withApprovals(OptionalInt unchecked, OptionalInt carried) {
        return new PlanNotes(previousRevision, keptRevision, unchecked, carried, newReferences);
    }

    public PlanNotes withNewReferences(List<NewReference> next) {
        return new PlanNotes(
                previousRevision, keptRevision, uncheckedWave, carriedApprovalWave, next);
    }

    /** Empty if a rollback leaves no agent on an unfinished change. */
    public Optional<String> keptText() {
        return keptRevision.map(revision ->
                "agents that succeeded in an earlier, unfinished rollout keep revision "
                        + ShortRevision.of(revision));
    }

    /** The end of a sentence about the wave's approval; empty for any other wave. */
    public String whyCarried(int wave) {
        return carriedApprovalWave.equals(OptionalInt.of(wave))
                ? ": it has agents that were awaiting approval in an earlier rollout"
                : "";
    }
}
