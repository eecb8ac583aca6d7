package dev.myriarch.delivery.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The simulation's invariants allow the exceptions that the manual states, and no others. */
class InvariantsTest {
    @Test
    void onlyARevertPassesAWaveOfUnhealthyAgentsWithoutApproval() {
        Rollout.Wave unhealthy = wave(TargetStatus.SKIPPED, 1);
        Rollout.Wave offline = wave(TargetStatus.SKIPPED, 0);
        Rollout.Wave next = wave(TargetStatus.PENDING, 0);

        WaveRules.checkBegin(RolloutPurpose.REVERT, List.of(unhealthy, next), 1);

        assertThatThrownBy(() ->
                        WaveRules.checkBegin(RolloutPurpose.CHANGE, List.of(unhealthy, next), 1))
                .hasMessageContaining("no agent had succeeded");
        assertThatThrownBy(() ->
                        WaveRules.checkBegin(
                                RolloutPurpose.REVERT, List.of(offline, unhealthy, next), 2))
                .hasMessageContaining("no agent had succeeded");
    }

    private static Rollout.Wave wave(TargetStatus status, int unhealthyBefore) {
        return new Rollout.Wave(
                "wave",
                false,
                WaveStatus.RUNNING,
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                new TargetCounts(Map.of(status, 1), unhealthyBefore),
                List.of(),
                Optional.empty());
    }
}
