package dev.myriarch.updater.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.SettableClock;
import dev.myriarch.updater.install.DownloadListener;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DownloadMeterTest {
    /** Remembers the percentages. */
    static final class Recorder implements DownloadListener {
        final List<Integer> percents = new ArrayList<>();
        boolean isCompleted;

        @Override
        public void completed() {
            isCompleted = true;
        }

        @Override
        public void progressed(int percent) {
            percents.add(percent);
        }
    }

    @Test
    void reportsAtMostEveryTwoSecondsAndOnlyWhatChanged() {
        SettableClock clock = new SettableClock(Instant.parse("2026-01-01T00:00:00Z"));
        Recorder recorder = new Recorder();
        DownloadMeter meter = new DownloadMeter(recorder, clock);
        for (long received : new long[] {10, 200, 400, 401, 402, 403, 1500}) {
            meter.received(received, 1000);
            clock.advance(Duration.ofSeconds(1));
        }
        assertThat(recorder.percents).containsExactly(1, 40, 100);
    }
}
