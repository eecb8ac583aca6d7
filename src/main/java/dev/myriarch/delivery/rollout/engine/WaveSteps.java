package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.NewerVersionApproval;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.lib.base.Plural;
import java.util.Optional;
import java.util.OptionalInt;

/** Advances a rollout through its waves. A wave starts when the earlier ones have finished. */
public final class WaveSteps {
    private WaveSteps() {}

    static void advance(RolloutDraft draft) {
        settledAfterRetry(draft).ifPresent(index -> checkAgain(draft, index));
        while (draft.status().isLive() && !isBusyBefore(draft) && step(draft)) {
            // Waves without targets are passed in one go.
        }
        if (draft.status() == RolloutStatus.WAITING_APPROVAL && isBusyBefore(draft)) {
            run(draft);
        }
    }

    /** A reopened wave whose checks can run, because no target up to it is open. */
    private static OptionalInt settledAfterRetry(RolloutDraft draft) {
        return CheckSteps.reopened(draft).stream()
                .filter(index ->
                        draft.waves().subList(0, index + 1).stream().allMatch(WaveDraft::isSettled))
                .findFirst();
    }

    private static void checkAgain(RolloutDraft draft, int index) {
        CheckSteps.request(draft, index);
        if (draft.waves().get(index).checks().stream().allMatch(each -> each.result().endsWave())) {
            draft.set(index, WaveStatus.COMPLETED);
            // Later targets wait until this status is stored.
            draft.wake(draft.context().now());
        }
    }

    /** Whether a wave has finished, or the current wave is ready for approval. */
    static boolean isDue(RolloutDraft draft) {
        OptionalInt retried = settledAfterRetry(draft);
        if (retried.isPresent()) {
            return draft.waves().get(retried.getAsInt()).checks().stream()
                    .allMatch(each -> each.result().endsWave());
        }
        WaveDraft wave = draft.wave();
        boolean isOver = wave.isSettled() && draft.checksEndWave();
        // A wave without agents never begins, but may wait for the analysis of earlier ones.
        boolean canBegin = !wave.hasBegun() && wave.status() != WaveStatus.SKIPPED;
        return !isBusyBefore(draft) && (isOver || (canBegin && !awaitsAgent(draft)));
    }

    /**
     * Whether the current wave needs an approval only because the previous one had no success. It
     * asks for it when one of its agents is connected. Until then it skips those whose grace period
     * ends, so the rollout of a fleet that is entirely offline completes.
     */
    public static boolean awaitsAgent(RolloutDraft draft) {
        return draft.wave().status() == WaveStatus.PENDING
                && !draft.wave().requiresApproval()
                && passed(draft).isEmpty()
                && UnprovenWaves.previous(draft).isPresent()
                && !isBusyBefore(draft);
    }

    private static boolean seesConnectedAgent(RolloutDraft draft) {
        return draft.context().targets().stream()
                .filter(each -> each.target().wave() == draft.currentWave())
                .anyMatch(each ->
                        TargetStarter.isWaiting(each.target()) && TargetStarter.isConnected(each));
    }

    /** After a retry, earlier waves can have open targets and checks. */
    private static boolean isBusyBefore(RolloutDraft draft) {
        return CheckSteps.reopened(draft).isPresent()
                || draft.waves().subList(0, draft.currentWave()).stream()
                        .anyMatch(wave -> !wave.isSettled());
    }

    /** False when there is nothing to do before something happens. */
    private static boolean step(RolloutDraft draft) {
        WaveDraft wave = draft.wave();
        return switch (wave.status()) {
            case PENDING -> begin(draft, wave);
            case WAITING_APPROVAL -> {
                await(draft);
                yield false;
            }
            case RUNNING, FAILED -> {
                if (wave.open() > 0) {
                    run(draft);
                    yield false;
                }
                CheckSteps.request(draft, draft.currentWave());
                if (!draft.checksEndWave()) {
                    run(draft);
                    yield false;
                }
                draft.set(draft.currentWave(), WaveStatus.COMPLETED);
                event(draft, "wave_completed", label(draft) + " finished");
                yield next(draft);
            }
            case COMPLETED, SKIPPED -> {
                if (!wave.isSettled() || !draft.checksEndWave()) {
                    run(draft);
                    yield false;
                }
                yield next(draft);
            }
        };
    }

    private static boolean begin(RolloutDraft draft, WaveDraft wave) {
        if (wave.total() == 0) {
            draft.set(draft.currentWave(), WaveStatus.SKIPPED);
            return next(draft);
        }
        if (wave.open() == 0) {
            // It ends as a wave that has run, so that its skipped targets can be retried.
            draft.set(draft.currentWave(), WaveStatus.RUNNING);
            CheckSteps.prepare(draft);
            return true;
        }
        if (awaitsAgent(draft) && !seesConnectedAgent(draft)) {
            run(draft);
            return false;
        }
        if (wave.requiresApproval()
                || NewerVersionApproval.isDue(draft.context().rollout())
                || passed(draft).isPresent()
                || UnprovenWaves.previous(draft).isPresent()) {
            draft.set(draft.currentWave(), WaveStatus.WAITING_APPROVAL);
            draft.notify(
                    "rollout.waiting_approval",
                    "%s with %s is awaiting approval%s"
                            .formatted(
                                    label(draft), Plural.of(wave.open(), "agent"), because(draft)));
            return true;
        }
        draft.set(draft.currentWave(), WaveStatus.RUNNING);
        CheckSteps.prepare(draft);
        AnalysisSteps.restart(draft, _ -> false);
        event(draft, "wave_started", label(draft) + " started");
        run(draft);
        return false;
    }

    private static void await(RolloutDraft draft) {
        if (draft.status() != RolloutStatus.WAITING_APPROVAL) {
            draft.set(
                    RolloutStatus.WAITING_APPROVAL,
                    "waiting_approval",
                    "info",
                    "%s is awaiting approval%s".formatted(label(draft), because(draft)));
        }
    }

    /**
     * The wave directly before this one that needs an approval and was passed without agents, as
     * happens in small fleets. The approval is then due here: nobody else was asked.
     */
    private static Optional<String> passed(RolloutDraft draft) {
        for (int index = draft.currentWave() - 1; index >= 0; index--) {
            WaveDraft wave = draft.waves().get(index);
            if (wave.status() != WaveStatus.SKIPPED) {
                return Optional.empty();
            }
            if (wave.requiresApproval()) {
                return Optional.of(label(draft, index));
            }
        }
        return Optional.empty();
    }

    static String label(RolloutDraft draft) {
        return label(draft, draft.currentWave());
    }

    static String label(RolloutDraft draft, int index) {
        return Rollout.Wave.label(index, draft.waves().get(index).name());
    }

    private static String because(RolloutDraft draft) {
        Rollout rollout = draft.context().rollout();
        if (NewerVersionApproval.isDue(rollout)) {
            return NewerVersionApproval.why(rollout);
        }
        return UnprovenWaves.previous(draft)
                .map(wave -> ": no agent in " + wave + " succeeded")
                .or(() ->
                        passed(draft)
                                .map(wave -> ": " + wave + " requires approval but has no agents"))
                .orElseGet(() ->
                        DataFlowNotes.whyUnchecked(rollout, draft.currentWave())
                                + rollout.notes().plan().whyCarried(draft.currentWave()));
    }

    private static void run(RolloutDraft draft) {
        if (draft.status() != RolloutStatus.RUNNING) {
            draft.set(RolloutStatus.RUNNING, "running", "info", "targets of a wave are under way");
        }
    }

    private static boolean next(RolloutDraft draft) {
        if (draft.currentWave() + 1 < draft.waves().size()) {
            draft.nextWave();
            return true;
        }
        if (UnprovenWaves.pauseInsteadOfCompleting(draft)) {
            return false;
        }
        // An earlier wave that an operator has resumed is running again.
        for (int index = 0; index < draft.currentWave(); index++) {
            if (draft.waves().get(index).status() == WaveStatus.RUNNING) {
                draft.set(index, WaveStatus.COMPLETED);
            }
        }
        draft.complete(AnalysisSteps.unproven(draft));
        return false;
    }

    private static void event(RolloutDraft draft, String type, String text) {
        draft.event(type, "info", Optional.of(draft.currentWave()), Optional.empty(), text);
    }
}
