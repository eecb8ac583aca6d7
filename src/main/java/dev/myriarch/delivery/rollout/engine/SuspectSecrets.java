package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import java.util.List;
import java.util.Optional;

/**
 * Decides which of the findings that pause other rollouts fail a target of secrets, so that its
 * host gets the previous values. Pure.
 */
final class SuspectSecrets {
    private SuspectSecrets() {}

    /** Empty for a target that has passed: a later finding is more likely the backend's outage. */
    static Optional<CheckFinding> failure(
            RolloutKind kind, RolloutTarget.State state, List<CheckFinding> pausing) {
        boolean hasPassed =
                state.status() == TargetStatus.SUCCEEDED
                        && !state.reason().equals(TargetReason.UNPROVEN.text());
        return kind != RolloutKind.SECRETS || hasPassed
                ? Optional.empty()
                : pausing.stream().filter(each -> fails(each, state.attempt())).findFirst();
    }

    private static boolean fails(CheckFinding finding, int attempt) {
        return switch (finding.subject().code()) {
            case CRASH_LOOP,
                    EXPORTS_FAIL,
                    ITEMS_REJECTED,
                    QUEUE_STALLED,
                    QUEUE_GROWING,
                    DATA_REFUSED,
                    ITEMS_LOST,
                    SOURCE_BROKEN,
                    REPORTS_STOPPED,
                    SENDERS_FAILING ->
                    true;
            // These may be intended, so after a retry they pause and an operator can accept them.
            case VANISHED, VOLUME_FELL, OUTPUT_FELL, NEW_WARNING -> attempt == 1;
            // Replacing an expired key causes a rise.
            case VOLUME_ROSE,
                    OUTPUT_ROSE,
                    MEMORY_ROSE,
                    CPU_ROSE,
                    CHECK_FAILED,
                    PIPELINE_CHANGED,
                    CONTENTS_CHANGED,
                    UNPROVEN ->
                    false;
        };
    }
}
