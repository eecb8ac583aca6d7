package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.CheckSample;
import dev.myriarch.delivery.rollout.CheckSample.Outcome;
import dev.myriarch.delivery.rollout.CheckState;
import dev.myriarch.delivery.rollout.CheckState.Standing;
import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Question;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.WaveCheck;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.RolloutAnalysisDto;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class AnalysisBodiesTest {
    private static final Instant AT = Instant.EPOCH;

    @Test
    void aChangeHasNotPassedWhileAWaveHasFailed() {
        RolloutAnalysisDto verdict = verdict(WaveStatus.FAILED);

        assertThat(verdict.result()).isEqualTo("inconclusive");
        assertThat(verdict.text())
                .isEqualTo("the checks found no fault, but 2 agents failed for other reasons");
    }

    @Test
    void failuresThatThePolicyOrAnOperatorToleratesLeaveItPassed() {
        assertThat(verdict(WaveStatus.COMPLETED).result()).isEqualTo("passed");
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLLING_BACK", "ROLLED_BACK"})
    void aRollbackEndsTheChecksWithoutDenyingTheirEvidence(RolloutStatus status) {
        RolloutAnalysisDto verdict =
                verdict(status, WaveStatus.COMPLETED, Map.of(TargetStatus.ROLLED_BACK, 1));

        assertThat(verdict.result()).isEqualTo("inconclusive");
        assertThat(verdict.text())
                .isEqualTo("the rollout was stopped before the checks had a final result");
    }

    @Test
    void anAbortDoesNotDenyTheEvidenceOfTheCanary() {
        Map<TargetStatus, Integer> targets =
                Map.of(TargetStatus.SUCCEEDED, 1, TargetStatus.VERIFYING, 2);

        assertThat(verdict(RolloutStatus.ABORTED, WaveStatus.RUNNING, targets).text())
                .isEqualTo("the rollout was stopped before the checks had a final result");
    }

    @ParameterizedTest
    @CsvSource({
        "PASSED, NO_DATA, had no data",
        "OVERRIDDEN, FAIL, was skipped by an operator",
    })
    void aWaveCheckWithoutEvidenceIsNamedAsUnproven(
            Standing standing, Outcome outcome, String why) {
        CheckSample last = new CheckSample(AT, Optional.empty(), Optional.empty(), outcome, "");
        RolloutAnalysisDto verdict =
                verdict(
                        RolloutStatus.COMPLETED,
                        WaveStatus.COMPLETED,
                        Map.of(TargetStatus.SUCCEEDED, 1),
                        new CheckState(
                                "errors",
                                standing,
                                1,
                                AT,
                                AT,
                                Optional.empty(),
                                "",
                                List.of(last)));

        String text = "check errors in wave 1 (\"all\") " + why;
        assertThat(verdict.result()).isEqualTo("inconclusive");
        assertThat(verdict.unproven()).containsExactly(text);
        assertThat(verdict.notChecked()).contains(List.of("contents", "queues"));
        assertThat(verdict.text()).isEqualTo(text);
    }

    /** One agent has passed the analysis, and two have failed without a finding. */
    private static RolloutAnalysisDto verdict(WaveStatus status) {
        return verdict(
                RolloutStatus.PENDING,
                status,
                Map.of(TargetStatus.SUCCEEDED, 1, TargetStatus.FAILED, 2));
    }

    private static RolloutAnalysisDto verdict(
            RolloutStatus state,
            WaveStatus status,
            Map<TargetStatus, Integer> targets,
            CheckState... checks) {
        Rollout.Wave wave =
                new Rollout.Wave(
                        "all",
                        false,
                        status,
                        Optional.empty(),
                        0,
                        Optional.of(AT),
                        Optional.of(AT),
                        new TargetCounts(targets, 0),
                        List.of(checks),
                        Optional.empty());
        Analysis passed =
                new Analysis(
                        new Analysis.Schedule(AT, AT),
                        new Analysis.Progress(1, 0, Optional.empty()),
                        StartPermit.through(0, AT),
                        List.of(),
                        Set.of(),
                        List.of(),
                        List.of("contents"));
        Rollout rollout =
                new Rollout(
                        new RolloutId(new UUID(0, 1)),
                        new Rollout.Change(RolloutKind.CONFIG, "f", "a", "b"),
                        new Rollout.Request(
                                RolloutPurpose.CHANGE, RolloutOrigin.GITOPS, "gitops", "", AT),
                        Value.emptyMapping(),
                        RolloutNotes.NONE.with(
                                new FleetNotes(
                                        Optional.of(Duration.ofSeconds(30)),
                                        false,
                                        Optional.empty())),
                        new Rollout.State(
                                state,
                                "",
                                0,
                                Optional.empty(),
                                Optional.of(AT),
                                Optional.empty(),
                                AT),
                        List.of(wave),
                        Optional.of(passed));
        List<WaveCheck> declared =
                Stream.of(checks)
                        .map(each ->
                                new WaveCheck(
                                        each.name(),
                                        new Question.Pipeline(),
                                        Duration.ofMinutes(1),
                                        1,
                                        Duration.ofMinutes(5)))
                        .toList();
        PolicySnapshot policy =
                Policies.plain(RolloutKind.CONFIG)
                        .waves(
                                new Wave(
                                        "all",
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(3),
                                        false,
                                        declared))
                        .policy();
        return AnalysisBodies.of(rollout, policy, List.of("queues"), Map.of(), _ -> true)
                .orElseThrow();
    }
}
