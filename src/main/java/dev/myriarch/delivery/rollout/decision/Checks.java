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

/** All checks of a rollout, whatever they measure. */
public final class Checks {
    private Checks() {}

    /**
     * @param kind {@code data_flow}, {@code pipeline} or {@code prometheus}
     * @param wave empty for the data flow check, which covers all waves
     */
    public record Named(String name, String kind, Optional<Integer> wave, Check check) {}

    /** The data flow check first, then those of the waves that have agents. */
    public static List<Named> of(Rollout rollout, PolicySnapshot policy) {
        List<Named> checks = new ArrayList<>();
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
                                    new OfWave(index, wave, state)));
                }
            }
        }
        return checks;
    }

    /** A rollout that release 6ad05f5a has checked has only the summaries of its waves. */
    private static Check dataFlow(Rollout rollout) {
        return rollout.analysis()
                .<Check>map(each -> each)
                .orElseGet(() -> new OfSummaries(rollout));
    }

    private record OfSummaries(Rollout rollout) implements Check {
        @Override
        public CheckResult result() {
            if (agents(FlowFinding.Outcome.FAILED) > 0
                    || !DataFlowNotes.pausing(rollout).isEmpty()) {
                return CheckResult.FAILED;
            }
            return agents(FlowFinding.Outcome.PASSED) + agents(FlowFinding.Outcome.LOWER_VOLUME) > 0
                    ? CheckResult.PASSED
                    : CheckResult.PENDING;
        }

        private int agents(FlowFinding.Outcome outcome) {
            return rollout.waves().stream()
                    .flatMap(wave -> wave.dataFlow().stream())
                    .mapToInt(flow -> flow.summary().agents(outcome))
                    .sum();
        }

        @Override
        public List<CheckFinding> findings() {
            return DataFlowNotes.findings(rollout);
        }
    }

    private record OfWave(int index, Rollout.Wave wave, Optional<CheckState> state)
            implements Check {
        @Override
        public CheckResult result() {
            return state.map(CheckState::result).orElse(CheckResult.PENDING);
        }

        @Override
        public List<CheckFinding> findings() {
            return state.filter(each -> each.result() == CheckResult.FAILED).stream()
                    .map(each ->
                            CheckFinding.of(
                                    Subject.of(FindingCode.CHECK_FAILED, each.name()),
                                    CheckFinding.Severity.FAIL,
                                    CheckTexts.failed(Rollout.Wave.label(index, wave.name()), each),
                                    new CheckFinding.Extent(
                                            index,
                                            each.since(),
                                            wave.counts().of(TargetStatus.SUCCEEDED),
                                            List.of())))
                    .toList();
        }
    }
}
