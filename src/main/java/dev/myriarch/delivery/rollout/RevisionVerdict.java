package dev.myriarch.delivery.rollout;

import dev.myriarch.fleet.assignment.FleetRevisions.State;

/** What the rollout of a commit shows about its revision. Pure. */
public final class RevisionVerdict {
    private RevisionVerdict() {}

    public static State of(Rollout rollout) {
        TargetCounts counts = rollout.counts();
        boolean onlyFails =
                counts.of(TargetStatus.FAILED) > 0 && counts.of(TargetStatus.SUCCEEDED) == 0;
        return switch (rollout.state().status()) {
            case ROLLING_BACK, ROLLED_BACK, FAILED, ABORTED -> State.STOPPED;
            case COMPLETED -> onlyFails ? State.FAILING : completed(rollout);
            case PENDING, RUNNING, WAITING_APPROVAL -> onlyFails ? State.FAILING : State.CANDIDATE;
            case PAUSED ->
                    hasFailure(rollout)
                                    || counts.unhealthyBefore() > 0
                                    || !rollout.notes().masking().open().isEmpty()
                            ? State.FAILING
                            : State.CANDIDATE;
            case SUPERSEDED -> hasFailure(rollout) ? State.FAILING : State.CANDIDATE;
        };
    }

    /** With {@code joining: waves}, a fleet that was offline tries the change when it returns. */
    private static State completed(Rollout rollout) {
        TargetCounts counts = rollout.counts();
        boolean isUntried =
                counts.of(TargetStatus.SUCCEEDED) == 0
                        && counts.of(TargetStatus.SKIPPED) > counts.unhealthyBefore();
        return isUntried && rollout.policy().entries().containsKey("joining")
                ? State.CANDIDATE
                : State.GOOD;
    }

    private static boolean hasFailure(Rollout rollout) {
        return rollout.counts().of(TargetStatus.FAILED)
                                + rollout.counts().of(TargetStatus.ROLLED_BACK)
                        > 0
                || rollout.waves().stream().anyMatch(wave -> wave.status() == WaveStatus.FAILED)
                || DataFlowNotes.hasMeasuredPause(rollout);
    }
}
