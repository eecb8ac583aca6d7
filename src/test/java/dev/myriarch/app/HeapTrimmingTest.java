package dev.myriarch.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmingTest {
    private final HeapTrimming trimming = new HeapTrimming();
    private long collections;

    private void look(int times, long bytes, boolean collects) {
        for (int look = 0; look < times; look++) {
            assertThat(trimming.collectsAfter(bytes, ++collections)).isEqualTo(collects);
        }
    }

    private void settleAt(long bytes) {
        look(HeapTrimming.STEADY_LOOKS, bytes, true);
        look(1, bytes, false);
    }

    @Test
    void itCollectsAfterACrowdAndForAsLongAsThatGivesMemoryBack() {
        settleAt(240);
        look(3, 500, true);
        look(3, 400, true);
        settleAt(250);
    }

    @Test
    void itCollectsAfterACrowdThatFittedIntoTheHeap() {
        settleAt(380);

        collections += 4;

        settleAt(380);
    }

    @Test
    void smallChangesCountOnceTheyAddUp() {
        settleAt(240);
        look(1, 260, false);
        look(1, 280, true);
    }

    @Test
    void itTriesAgainNowAndThen() {
        settleAt(240);
        look(HeapTrimming.RESTING_LOOKS - 1, 240, false);
        look(2, 240, true);
        look(HeapTrimming.RESTING_LOOKS, 240, false);
    }
}
