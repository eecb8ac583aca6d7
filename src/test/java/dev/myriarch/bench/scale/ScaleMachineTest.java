package dev.myriarch.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.bench.scale.ScaleMachine.TooSmallException;
import org.junit.jupiter.api.Test;

class ScaleMachineTest {
    private static final ScaleMachine MACHINE = new ScaleMachine(20_000, 28_000, 24_000);

    @Test
    void agentsAreSharedByAsManyReplicasAsTheOpenFilesAskFor() {
        assertThat(MACHINE.replicas(18_000, 1, 1)).containsExactly(18_000);
        assertThat(MACHINE.replicas(18_001, 1, 1)).containsExactly(9_000, 9_001);
        assertThat(MACHINE.replicas(100_000, 1, 1)).hasSize(6).allMatch(share -> share <= 18_000);
        assertThat(MACHINE.replicas(10_000, 2, 1)).containsExactly(5_000, 5_000);
        assertThat(MACHINE.replicas(300, 1, 3)).containsExactly(100, 100, 100);
    }

    @Test
    void aMachineThatIsTooSmallSaysWhatItLacks() {
        assertThatThrownBy(() -> MACHINE.replicas(200_000, 1, 1))
                .isInstanceOf(TooSmallException.class)
                .hasMessageContaining("200,000 agents")
                .hasMessageContaining("24,000 are free");
        assertThatThrownBy(() -> new ScaleMachine(1024, 28_000, 24_000).replicas(10, 1, 1))
                .isInstanceOf(TooSmallException.class)
                .hasMessageContaining("ulimit -Hn");
    }
}
