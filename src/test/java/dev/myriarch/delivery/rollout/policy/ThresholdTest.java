package dev.myriarch.delivery.rollout.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When too many agents of a wave have failed. */
class ThresholdTest {
    /** A number and a share, failures of how many agents, and the most that do not stop it. */
    @ParameterizedTest
    @CsvSource({
        "1, 0, 0, 10, false, 0",
        "1, 0, 1, 10, true, 0",
        "3, 0, 2, 10, false, 2",
        "0, 10, 0, 10, false, 0",
        "0, 10, 1, 10, true, 0",
        "0, 10, 1, 11, false, 1",
        "0, 34, 1, 3, false, 1",
        "0, 33, 1, 3, true, 0",
        "0, 100, 9, 10, false, 9",
        "0, 100, 10, 10, true, 9",
        "5, 10, 2, 20, true, 1",
        "2, 50, 2, 20, true, 1",
    })
    void aShareIsReachedExactly(
            int number, int percent, int failed, int agents, boolean isReached, int allowed) {
        FailureThreshold threshold = new FailureThreshold(number, percent);
        assertThat(Threshold.isReached(threshold, failed, agents)).isEqualTo(isReached);
        assertThat(Threshold.allowed(threshold, agents)).isEqualTo(allowed);
    }

    @Test
    void failuresAreThoseOfOneWave() {
        RolloutLab lab =
                RolloutLab.config(
                        Policies.plain(RolloutKind.CONFIG)
                                .waves(Policies.share("half", 50), Policies.share("all", 100))
                                .threshold(0, 60)
                                .policy(),
                        4);
        for (int wave = 0; wave < 2; wave++) {
            lab.tick();
            RolloutTarget one = lab.with(TargetStatus.IN_PROGRESS).getFirst();
            lab.agent(one.agent(), agent -> agent.refuses("no", lab.now)).allApplyBut(one.agent());
            lab.after(Duration.ofMinutes(1));
        }
        assertThat(lab.count(TargetStatus.FAILED)).isEqualTo(2);
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }
}
