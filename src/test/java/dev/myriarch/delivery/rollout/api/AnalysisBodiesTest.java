package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.RolloutAnalysisDto;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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

    /** One agent has passed the analysis, and two have failed without a finding. */
    private static RolloutAnalysisDto verdict(WaveStatus status) {
        return verdict(
                RolloutStatus.PENDING,
                status,
                Map.of(TargetStatus.SUCCEEDED, 1, TargetStatus.FAILED, 2));
    }

    private static RolloutAnalysisDto verdict(
            RolloutStatus state, WaveStatus status, Map<TargetStatus, Integer> targets) {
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
                        List.of(),
                        Optional.empty());
        Analysis passed =
                new Analysis(
                        new Analysis.Schedule(AT, AT),
                        new Analysis.Progress(1, 0, Optional.empty()),
                        StartPermit.through(0, AT),
                        List.of(),
                        Set.of(),
                        List.of());
        Rollout rollout =
                new Rollout(
                        new RolloutId(new UUID(0, 1)),
                        new Rollout.Change(RolloutKind.CONFIG, "f", "a", "b"),
                        new Rollout.Request(
                                RolloutPurpose.CHANGE, RolloutOrigin.GITOPS, "gitops", "", AT),
                        Value.emptyMapping(),
                        Value.ofTexts(Map.of("selfTelemetryInterval", "PT30S")),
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
        PolicySnapshot policy = PolicySnapshot.builtIn(RolloutKind.CONFIG, "UTC");
        return AnalysisBodies.of(rollout, policy, Map.of(), _ -> true).orElseThrow();
    }
}
