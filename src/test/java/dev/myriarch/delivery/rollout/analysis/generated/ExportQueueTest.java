package dev.myriarch.delivery.rollout.analysis.generated;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExportQueueTest {

    /** The queue has room for 256 items. */
    @ParameterizedTest
    @CsvSource({"1000, 0", "500, 244", "0, 744"})
    void aQueueInBytesOverflowsOnlyWithWhatTheBackendLeaves(int taken, double refused) {
        ExportQueue queue = new ExportQueue(1 << 20);
        Draws draws = new Draws(0);

        queue.offer(1_000, 10, false);
        queue.send(taken, 0, draws);

        assertThat(queue.figures(0, draws).refused()).isEqualTo(refused);
    }
}
