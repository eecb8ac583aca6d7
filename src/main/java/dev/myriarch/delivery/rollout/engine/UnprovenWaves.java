package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.lib.base.Plural;
import java.util.Optional;
import java.util.OptionalInt;

/** Rules for waves in which no agent succeeded. Such a wave says nothing in favour of a change. */
final class UnprovenWaves {

    private UnprovenWaves() {}

    /** The label of the last wave with agents before the current one, if none of them succeeded. */
    static Optional<String> previous(RolloutDraft draft) {
        for (int index = draft.currentWave() - 1; index >= 0; index--) {
            WaveDraft wave = draft.waves().get(index);
            if (wave.total() > 0 && !isIgnored(draft, wave)) {
                return wave.hasSuccess()
                        ? Optional.empty()
                        : Optional.of(WaveSteps.label(draft, index));
            }
        }
        return Optional.empty();
    }

    /**
     * Pauses a rollout whose waves have all finished, if the last agents that tried the change all
     * failed and no operator has resumed it since.
     *
     * @return whether it was paused
     */
    static boolean pauseInsteadOfCompleting(RolloutDraft draft) {
        OptionalInt tried = lastTried(draft);
        if (tried.isEmpty()) {
            return false;
        }
        WaveDraft wave = draft.waves().get(tried.getAsInt());
        boolean hasNewFailures =
                wave.newFailures() > 0
                        || (wave.unhealthyBefore() > 0
                                && unhealthyBefore(draft) > acknowledged(draft));
        if (wave.hasSuccess() || !hasNewFailures) {
            return false;
        }
        int failed = wave.count(TargetStatus.FAILED) + wave.unhealthyBefore();
        String text =
                "no agent in %s succeeded; %s tried the change and failed%s"
                        .formatted(
                                WaveSteps.label(draft, tried.getAsInt()),
                                Plural.of(failed, "agent"),
                                wave.unhealthyBefore() == 0
                                        ? ""
                                        : " (%d unhealthy before)"
                                                .formatted(wave.unhealthyBefore()));
        if (wave.status() != WaveStatus.FAILED) {
            draft.set(tried.getAsInt(), WaveStatus.FAILED);
        }
        ForwardPass.pause(draft, text);
        return true;
    }

    /** An operator resumes: the agents that were skipped so far do not pause the rollout again. */
    static void acknowledge(RolloutDraft draft) {
        setAcknowledged(draft, unhealthyBefore(draft));
    }

    /** An operator retries: what the skipped agents do next is new. */
    static void resetAcknowledged(RolloutDraft draft) {
        setAcknowledged(draft, 0);
    }

    private static void setAcknowledged(RolloutDraft draft, int targets) {
        if (targets != acknowledged(draft)) {
            draft.note(
                    notes -> notes.withProgress(each -> each.withAcknowledgedUnhealthy(targets)));
        }
    }

    private static int acknowledged(RolloutDraft draft) {
        return draft.context().rollout().notes().progress().acknowledgedUnhealthy();
    }

    private static int unhealthyBefore(RolloutDraft draft) {
        return draft.waves().stream().mapToInt(WaveDraft::unhealthyBefore).sum();
    }

    /** A revert restores what has run before, so hosts that were already broken do not stop it. */
    private static boolean isIgnored(RolloutDraft draft, WaveDraft wave) {
        return draft.context().rollout().purpose() == RolloutPurpose.REVERT
                && wave.unhealthyBefore() > 0
                && !wave.hasSuccess()
                && wave.count(TargetStatus.FAILED) == 0;
    }

    private static OptionalInt lastTried(RolloutDraft draft) {
        boolean hasSuccess = draft.waves().stream().anyMatch(WaveDraft::hasSuccess);
        for (int index = draft.waves().size() - 1; index >= 0; index--) {
            WaveDraft wave = draft.waves().get(index);
            if (wave.isTried() && !(hasSuccess && isIgnored(draft, wave))) {
                return OptionalInt.of(index);
            }
        }
        return OptionalInt.empty();
    }
}
