package dev.myriarch.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final Backlog backlog = new Backlog(Duration.ofHours(1));

    @Test
    void whatFindsNoRoomIsNotTaken() {
        for (int i = 0; i < Backlog.MAX_RECORDS; i++) {
            assertThat(backlog.add(new byte[1])).isTrue();
        }
        assertThat(backlog.add(new byte[1])).isFalse();
        assertThat(backlog.size()).isEqualTo(Backlog.MAX_RECORDS);
    }

    @Test
    void bytesCountAsWell() {
        int taken = 0;
        while (backlog.add(new byte[100_000])) {
            taken++;
        }
        assertThat(taken).isBetween(50, 100);
    }

    /** With an hour to wait, the test would not end if it waited. */
    @Test
    void aFullBatchDoesNotWait() throws InterruptedException {
        for (int i = 0; i < 600; i++) {
            backlog.add(new byte[10]);
        }
        assertThat(backlog.take()).hasSize(512);
        assertThat(backlog.size()).isEqualTo(88);
    }

    @Test
    void atTheEndEverythingIsTakenAtOnce() throws InterruptedException {
        backlog.add(new byte[] {1});
        backlog.add(new byte[] {2});
        backlog.close();
        assertThat(backlog.add(new byte[] {3})).isFalse();
        assertThat(backlog.take()).containsExactly(new byte[] {1}, new byte[] {2});
        assertThat(backlog.take()).isEmpty();
    }
}
