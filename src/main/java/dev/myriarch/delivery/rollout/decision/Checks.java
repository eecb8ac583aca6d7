package dev.myriarch.delivery.rollout.decision;

import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.Check;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.flow.FlowFinding;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** All checks of a rollout, whatever they measure. */
public final class Checks {
    private static final Check NOT_STARTED = Check.of(CheckResult.PENDING, List.of());

    private Checks() {}

    /**
     * @param kind {@code masking}, {@code data_flow}, {@code pipeline} or {@code prometheus}
     * @param wave empty for the first two, which cover all waves
     */
    public record Named(String name, String kind, Optional<Integer> wave, Check check) {}

    /**
     * Lost masking without a consent, the data flow check, and those of the waves that have agents.
     * A consent is no evidence, so that check never passes.
     */
    public static List<Named> of(Rollout rollout, PolicySnapshot policy) {
        List<Named> checks = new ArrayList<>();
        List<CheckFinding> unmasked = rollout.notes().masking().open();
        if (!unmasked.isEmpty()) {
            checks.add(
                    new Named(
                            "masking",
                            "masking",
                            Optional.empty(),
                            Check.of(CheckResult.FAILED, unmasked)));
        }
        if (RolloutView.checksDataFlow(rollout, policy)) {
            checks.add(new Named(Analysis.NAME, "data_flow", Optional.empty(), dataFlow(rollout)));
        }
        for (int index = 0; index < rollout.waves().size(); index++) {
            Rollout.Wave wave = rollout.waves().get(index);
            for (RolloutPolicy.WaveCheck declared : policy.waves().get(index).checks()) {
                Optional<CheckState> state =
                        wave.checks().stream()
                                .filter(each -> each.name().equals(declared.name()))
                                .findFirst();
                if (wave.counts().total() > 0) {
                    String kind =
                            declared.question() instanceof RolloutPolicy.Question.Metrics
                                    ? "prometheus"
                                    : "pipeline";
                    checks.add(
                            new Named(
                                    declared.name(),
                                    kind,
                                    Optional.of(index),
                                    state.isPresent()
                                            ? ofWave(rollout, index, state.get())
                                            : NOT_STARTED));
                }
            }
        }
        return checks;
    }

    /** A rollout that release 0.3.0 has checked has only the summaries of its waves. */
    private static Check dataFlow(Rollout rollout) {
        return rollout.analysis()
                .<Check>map(each -> each)
                .orElseGet(() -> Check.of(ofSummaries(rollout), DataFlowNotes.measured(rollout)));
    }

    private static CheckResult ofSummaries(Rollout rollout) {
        if (hasAgents(rollout, FlowFinding.Outcome.FAILED)
                || DataFlowNotes.hasMeasuredPause(rollout)) {
            return CheckResult.FAILED;
        }
        return hasAgents(rollout, FlowFinding.Outcome.PASSED)
                        || hasAgents(rollout, FlowFinding.Outcome.LOWER_VOLUME)
                ? CheckResult.PASSED
                : CheckResult.PENDING;
    }

    private static boolean hasAgents(Rollout rollout, FlowFinding.Outcome outcome) {
        return rollout.waves().stream()
                .flatMap(wave -> wave.dataFlow().stream())
                .anyMatch(flow -> flow.summary().agents(outcome) > 0);
    }

    /** The wave checks that let their waves end without evidence, one phrase each. */
    public static List<String> unproven(Rollout rollout) {
        return unproven(rollout, index -> rollout.waves().get(index).checks());
    }

    /**
     * @param states of each wave, where a decision may have changed them
     */
    public static List<String> unproven(Rollout rollout, IntFunction<List<CheckState>> states) {
        List<String> texts = new ArrayList<>();
        for (int index = 0; index < rollout.waves().size(); index++) {
            String wave = Rollout.Wave.label(index, rollout.waves().get(index).name());
            states.apply(index).stream()
                    .filter(state -> state.result() == CheckResult.INCONCLUSIVE)
                    .forEach(state -> texts.add(CheckTexts.unproven(wave, state)));
        }
        return texts;
    }

    /** A Prometheus query, or the pipelines' errors. */
    public static Check ofWave(Rollout rollout, int index, CheckState state) {
        if (state.result() != CheckResult.FAILED) {
            return Check.of(state.result(), List.of());
        }
        Rollout.Wave wave = rollout.waves().get(index);
        CheckFinding finding =
                CheckFinding.of(
                        Subject.of(FindingCode.CHECK_FAILED, state.name()),
                        CheckFinding.Severity.FAIL,
                        CheckTexts.failed(Rollout.Wave.label(index, wave.name()), state),
                        new CheckFinding.Extent(
                                index,
                                state.failingSince(),
                                wave.counts().of(TargetStatus.SUCCEEDED),
                                List.of()));
        return Check.of(CheckResult.FAILED, List.of(finding));
    }
}
