package dev.myriarch.delivery.rollout.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EvidenceMemoryLimiterTest {
    private final EvidenceMemoryLimiter memoryLimiter = new EvidenceMemoryLimiter(600_000_000);

    @Test
    void whatNeverFitsSaysWhatItNeeds() {
        assertThatThrownBy(() -> memoryLimiter.use(100_000, () -> "made"))
                .hasMessageContaining("900 MB");
    }

    @Test
    void twoLargeOnesAreMadeOneAfterTheOther() {
        assertThatThrownBy(() ->
                        memoryLimiter.use(40_000, () -> memoryLimiter.use(40_000, () -> "made")))
                .hasMessageContaining("try again");
        assertThat(memoryLimiter.use(40_000, () -> memoryLimiter.use(20_000, () -> "made")))
                .isEqualTo("made");
    }
}
