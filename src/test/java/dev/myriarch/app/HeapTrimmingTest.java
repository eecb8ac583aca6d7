package dev.myriarch.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmingTest {
    private final HeapTrimming trimming = new HeapTrimming();

    private void settleAt(long bytes) {
        for (int look = 0; look < HeapTrimming.STEADY_LOOKS; look++) {
            assertThat(trimming.factorAfter(bytes)).isOne();
        }
        assertThat(trimming.factorAfter(bytes)).isEqualTo(HeapTrimming.SELDOM);
    }

    @Test
    void itGoesOnOftenAfterACrowdAndForAsLongAsItGivesMemoryBack() {
        settleAt(240);
        assertThat(trimming.factorAfter(500)).isOne();
        assertThat(trimming.factorAfter(400)).isOne();
        settleAt(250);
    }

    @Test
    void smallChangesCountOnceTheyAddUp() {
        settleAt(240);
        assertThat(trimming.factorAfter(260)).isEqualTo(HeapTrimming.SELDOM);
        assertThat(trimming.factorAfter(280)).isOne();
    }
}
