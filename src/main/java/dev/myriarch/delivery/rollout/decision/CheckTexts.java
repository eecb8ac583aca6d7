package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.CheckSample;
import dev.myriarch.delivery.rollout.CheckSample.Outcome;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Formats the condition and the progress of a wave's checks for operators. */
public final class CheckTexts {
    /** Types of events in the timeline. */
    public static final String PASSED = "check_passed";

    public static final String FAILED = "check_failed";
    public static final String OVERRIDDEN = "check_overridden";

    private CheckTexts() {}

    /** What the policy asks for, such as {@code value <= 0.1}. */
    public static String condition(WaveCheck check) {
        return switch (check.question()) {
            case Question.Metrics metrics -> metrics.passWhen().text();
            case Question.Pipeline _ -> "no new errors";
        };
    }

    /**
     * How far a check is: what it said last, unless that was a pass.
     *
     * @param now for the time that is left until it is asked again; empty: without it
     */
    public static String progress(WaveCheck check, CheckState state, Optional<Instant> now) {
        String passes = "%d of %d passes".formatted(state.passes(), check.passes());
        String last =
                state.last()
                        .filter(sample -> sample.outcome() != Outcome.PASS)
                        .map(CheckSample::text)
                        .orElse(passes);
        return switch (state.standing()) {
            case PASSED ->
                    state.hasPassedWithoutData() ? passes + ", but unproven: " + last : passes;
            case FAILED -> last;
            case OVERRIDDEN -> "skipped by an operator: " + last;
            case CHECKING -> last + now.map(at -> next(state, at)).orElse("");
        };
    }

    private static String next(CheckState state, Instant now) {
        Duration left = Duration.between(now, state.nextAt());
        return left.toSeconds() > 0
                ? ", next in " + GoDuration.format(Duration.ofSeconds(left.toSeconds()))
                : ", being asked";
    }

    /** What the current wave waits for, after its agents; empty when that is no check. */
    public static Optional<Waiting> waiting(DecisionContext context, int index) {
        Rollout.Wave wave = context.rollout().waves().get(index);
        for (WaveCheck check : context.policy().waves().get(index).checks()) {
            Optional<CheckState> open =
                    wave.checks().stream()
                            .filter(state -> state.name().equals(check.name()))
                            .filter(CheckState::isOpen)
                            .findFirst();
            if (open.isPresent()) {
                return Optional.of(
                        new Waiting(
                                Waiting.Code.CHECK,
                                "waiting for %s: %s"
                                        .formatted(
                                                check.name(),
                                                progress(
                                                        check,
                                                        open.get(),
                                                        Optional.of(context.now()))),
                                open.get().since(),
                                Optional.empty(),
                                open.get().isUnanswered(check)
                                        ? "it responds, or an operator pauses the rollout and resumes it with a reason"
                                        : "it passes, or times out after %s and fails the wave"
                                                .formatted(GoDuration.format(check.timeout()))));
            }
        }
        return Optional.empty();
    }

    public static String passed(CheckState state) {
        return "check %s passed%s".formatted(state.name(), last(state));
    }

    public static String failed(String waveLabel, CheckState state) {
        return "check %s in %s failed%s".formatted(state.name(), waveLabel, last(state));
    }

    static String unproven(String waveLabel, CheckState state) {
        return "check %s in %s %s"
                .formatted(
                        state.name(),
                        waveLabel,
                        state.hasPassedWithoutData()
                                ? "had no data"
                                : "was skipped by an operator");
    }

    /**
     * @param reason of the operator, may be empty
     */
    public static String overridden(CheckState state, String reason) {
        return "skipped check %s%s%s"
                .formatted(state.name(), last(state), reason.isBlank() ? "" : "; " + reason);
    }

    private static String last(CheckState state) {
        return state.last()
                .map(CheckSample::text)
                .filter(text -> !text.isEmpty())
                .map(text -> ": " + text)
                .orElse("");
    }

    /**
     * For the timeline and the audit log: what was asked, what came back, what it means.
     *
     * @param check of the current wave
     */
    public static Value.Mapping details(Rollout rollout, WaveCheck check, CheckState state) {
        Map<String, Value> details = new LinkedHashMap<>();
        details.put("fleet", Value.of(rollout.change().fleet()));
        details.put("wave", Value.of(rollout.waves().get(rollout.checkedWave()).name()));
        details.put("check", Value.of(check.name()));
        if (!state.query().isEmpty()) {
            details.put("query", Value.of(state.query()));
        }
        details.put("condition", Value.of(condition(check)));
        state.before().ifPresent(before -> details.put("before", Value.of(before)));
        state.last()
                .ifPresent(sample -> {
                    sample.value().ifPresent(value -> details.put("value", Value.of(value)));
                    sample.ratio().ifPresent(ratio -> details.put("ratio", Value.of(ratio)));
                    details.put("answer", Value.of(sample.outcome().text()));
                });
        details.put("verdict", Value.of(state.standing().text()));
        return new Value.Mapping(details);
    }
}
