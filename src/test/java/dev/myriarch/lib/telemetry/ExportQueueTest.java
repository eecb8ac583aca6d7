package dev.myriarch.lib.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ExportQueueTest {
    private final ExportQueue queue = new ExportQueue(Duration.ofHours(1));

    @Test
    void whatFindsNoRoomIsNotTaken() {
        for (int i = 0; i < ExportQueue.MAX_RECORDS; i++) {
            assertThat(queue.add(new byte[1])).isTrue();
        }
        assertThat(queue.add(new byte[1])).isFalse();
        assertThat(queue.size()).isEqualTo(ExportQueue.MAX_RECORDS);
    }

    @Test
    void bytesCountAsWell() {
        int taken = 0;
        while (queue.add(new byte[100_000])) {
            taken++;
        }
        assertThat(taken).isBetween(50, 100);
    }

    /** With an hour to wait, the test would not end if it waited. */
    @Test
    void aFullBatchDoesNotWait() throws InterruptedException {
        for (int i = 0; i < 600; i++) {
            queue.add(new byte[10]);
        }
        assertThat(queue.take()).hasSize(512);
        assertThat(queue.size()).isEqualTo(88);
    }

    @Test
    void atTheEndEverythingIsTakenAtOnce() throws InterruptedException {
        queue.add(new byte[] {1});
        queue.add(new byte[] {2});
        queue.close();
        assertThat(queue.add(new byte[] {3})).isFalse();
        assertThat(queue.take()).containsExactly(new byte[] {1}, new byte[] {2});
        assertThat(queue.take()).isEmpty();
    }
}
