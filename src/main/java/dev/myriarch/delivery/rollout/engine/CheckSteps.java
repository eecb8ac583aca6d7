package dev.myriarch.delivery.rollout.engine;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.CheckState.Standing;
import dev.myriarch.delivery.rollout.ProgressNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.decision.CheckTexts;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent.CheckAnswered;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Requests the checks of a wave once its targets have ended, and applies the results. */
public final class CheckSteps {
    /** An answer that is not there by then is lost, and somebody has to ask again. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private CheckSteps() {}

    /**
     * Records the wave's baseline before its first agent changes, if the wave has checks or a later
     * wave has a pipeline check, which covers this wave too.
     */
    static void prepare(RolloutDraft draft) {
        boolean isCheckedLater =
                draft.context().policy().waves().stream()
                        .skip(draft.currentWave() + 1L)
                        .flatMap(wave -> wave.checks().stream())
                        .anyMatch(check -> check.question() instanceof Question.Pipeline);
        if (isCheckedLater || !declared(draft, draft.currentWave()).isEmpty()) {
            draft.change(new RolloutChange.NoteBefore(draft.currentWave()));
        }
    }

    /** Requests the checks that are due in a wave without open targets. */
    static void request(RolloutDraft draft, int index) {
        WaveDraft wave = draft.waves().get(index);
        if (declared(draft, index).isEmpty() || !wave.isTried()) {
            return;
        }
        Instant now = draft.context().now();
        ServerAvailability server = draft.context().availability();
        if (wave.checks().isEmpty()) {
            draft.setChecks(
                    index,
                    declared(draft, index).stream()
                            .map(check -> CheckState.begin(check, now))
                            .toList());
        }
        for (CheckState check : wave.checks()) {
            if (!check.isOpen()) {
                continue;
            }
            if (!check.isDue(declared(draft, index, check.name()), now)) {
                draft.wake(check.nextAt());
            } else if (declared(draft, index, check.name()).question() instanceof Question.Pipeline
                    && server.isRecovering(wave.startedAt(), now)) {
                // The stored health of agents that have not returned would pass it.
                draft.wake(server.expectedUntil(wave.startedAt()));
            } else {
                draft.effect(
                        new Effect.AskCheck(
                                draft.context().rollout().id(),
                                index,
                                check.name(),
                                check.nextAt()));
                draft.wake(askedAgain(check.nextAt(), now));
            }
        }
    }

    /** The same time whenever it is computed until then. */
    private static Instant askedAgain(Instant due, Instant now) {
        long rounds = Duration.between(due, now).dividedBy(PATIENCE) + 1;
        return due.plus(PATIENCE.multipliedBy(rounds));
    }

    private static List<WaveCheck> declared(RolloutDraft draft, int index) {
        return declared(draft.context().policy(), index);
    }

    private static WaveCheck declared(RolloutDraft draft, int index, String name) {
        return declared(draft, index).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<WaveCheck> declared(PolicySnapshot policy, int wave) {
        return policy.waves().get(wave).checks();
    }

    /**
     * Applies a check's result. Ignores one that is no longer awaited, as after a duplicate query.
     */
    static Decision decide(RolloutView view, CheckAnswered answer, Instant now) {
        RolloutDraft draft = new RolloutDraft(view, now);
        Optional<CheckState> asked = awaited(draft, answer);
        if (asked.isEmpty()) {
            return Decision.nothing(view.rollout().state().wakeAt(), "");
        }
        int index = answer.wave();
        WaveCheck check = declared(draft, index, answer.check());
        CheckState next =
                asked.get().answered(check, answer.reply(), answer.before(), answer.query(), now);
        replace(draft, next);
        switch (next.standing()) {
            case CHECKING -> notifyIfOverdue(draft, index, check, next);
            case OVERRIDDEN -> {}
            case PASSED ->
                    event(draft, check, next, CheckTexts.PASSED, "info", CheckTexts.passed(next));
            case FAILED -> {
                String text = CheckTexts.failed(WaveSteps.label(draft, index), next);
                event(draft, check, next, CheckTexts.FAILED, "error", text);
                draft.set(index, WaveStatus.FAILED);
                ForwardPass.stop(draft, text);
            }
        }
        draft.wake(next.isOpen() ? next.nextAt() : now);
        return draft.decision();
    }

    /** A check without a result never fails, so nobody would hear that the wave waits. */
    private static void notifyIfOverdue(
            RolloutDraft draft, int index, WaveCheck check, CheckState state) {
        var attempt = new ProgressNotes.CheckAttempt(index, state.since());
        if (!state.isUnanswered(check)
                || draft.context().now().isBefore(state.timeoutAt(check))
                || draft.notes().progress().notifiedCheck().equals(Optional.of(attempt))) {
            return;
        }
        draft.note(notes -> notes.withProgress(each -> each.withNotifiedCheck(attempt)));
        draft.notify(
                "rollout.stuck",
                "check %s in %s has no result after its timeout: %s"
                        .formatted(
                                check.name(),
                                WaveSteps.label(draft, index),
                                CheckTexts.progress(check, state, Optional.empty())));
    }

    private static Optional<CheckState> awaited(RolloutDraft draft, CheckAnswered answer) {
        int index = draft.context().rollout().checkedWave();
        boolean isAtChecks =
                draft.status() == RolloutStatus.RUNNING
                        && !draft.context().surroundings().readOnly()
                        && index == answer.wave()
                        && draft.waves().get(index).status() == WaveStatus.RUNNING
                        && draft.waves().subList(0, answer.wave() + 1).stream()
                                .allMatch(wave -> wave.open() == 0);
        return draft.waves().get(index).checks().stream()
                .filter(_ -> isAtChecks)
                .filter(CheckState::isOpen)
                .filter(check -> check.name().equals(answer.check()))
                .filter(check -> check.nextAt().equals(answer.due()))
                .findFirst();
    }

    private static void replace(RolloutDraft draft, CheckState next) {
        int index = draft.context().rollout().checkedWave();
        draft.setChecks(
                index,
                draft.waves().get(index).checks().stream()
                        .map(each -> each.name().equals(next.name()) ? next : each)
                        .toList());
    }

    private static void event(
            RolloutDraft draft,
            WaveCheck check,
            CheckState state,
            String type,
            String severity,
            String text) {
        draft.event(
                type,
                severity,
                Optional.of(draft.context().rollout().checkedWave()),
                Optional.empty(),
                text,
                CheckTexts.details(draft.context().rollout(), check, state));
    }

    /** The checks that a rollout cannot pass without a person. */
    static List<CheckState> stuck(Rollout rollout, PolicySnapshot policy) {
        int index = rollout.checkedWave();
        List<CheckState> stuck = new ArrayList<>();
        for (WaveCheck check : declared(policy, index)) {
            rollout.waves().get(index).checks().stream()
                    .filter(state -> state.name().equals(check.name()))
                    .filter(state ->
                            state.standing() == Standing.FAILED || state.isUnanswered(check))
                    .forEach(stuck::add);
        }
        return stuck;
    }

    /**
     * Marks the {@link #stuck} checks as overridden by an operator.
     *
     * @param reason may be empty
     */
    static void override(RolloutDraft draft, String reason) {
        int index = draft.context().rollout().checkedWave();
        for (CheckState state : stuck(draft.context().rollout(), draft.context().policy())) {
            CheckState next = state.overridden();
            replace(draft, next);
            declared(draft, index).stream()
                    .filter(check -> check.name().equals(next.name()))
                    .forEach(check ->
                            event(
                                    draft,
                                    check,
                                    next,
                                    CheckTexts.OVERRIDDEN,
                                    "warning",
                                    CheckTexts.overridden(next, reason)));
        }
    }

    /** Restarts the checks of the current wave, of the retried waves, and those in progress. */
    static void reset(RolloutDraft draft, Set<Integer> retried) {
        int checked = draft.context().rollout().checkedWave();
        for (int index = 0; index <= draft.currentWave(); index++) {
            if (index != draft.currentWave() && index != checked && !retried.contains(index)) {
                continue;
            }
            WaveDraft wave = draft.waves().get(index);
            if (!wave.checks().isEmpty()) {
                draft.setChecks(index, List.of());
            }
            if (!declared(draft, index).isEmpty() && wave.status() == WaveStatus.COMPLETED) {
                draft.set(index, WaveStatus.RUNNING);
            }
        }
    }

    /** The first wave with checks before the current one that an operator has reopened. */
    static OptionalInt reopened(RolloutDraft draft) {
        return reopened(
                draft.context().policy(),
                draft.currentWave(),
                index -> draft.waves().get(index).status());
    }

    /**
     * The first earlier wave with checks that an operator has reopened. While there is one, targets
     * of later waves do not start.
     */
    public static OptionalInt reopened(Rollout rollout, PolicySnapshot policy) {
        return reopened(
                policy,
                rollout.state().currentWave(),
                index -> rollout.waves().get(index).status());
    }

    private static OptionalInt reopened(
            PolicySnapshot policy, int current, IntFunction<WaveStatus> status) {
        return IntStream.range(0, current)
                .filter(index -> status.apply(index) == WaveStatus.RUNNING)
                .filter(index -> !declared(policy, index).isEmpty())
                .findFirst();
    }
}
