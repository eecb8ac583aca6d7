package dev.myriarch.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaleTimestampGuardTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-01-31T12:00:00Z"));
    private final AtomicLong nanos = new AtomicLong();
    private final StaleTimestampGuard timestamps =
            new StaleTimestampGuard(clock, nanos::get, Duration.ofSeconds(45));

    private void pass(long seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void timeThatPassesChangesNothing() {
        assertThat(timestamps.areComparable()).isTrue();
        pass(3600);
        assertThat(timestamps.areComparable()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {3600, -3600, 6, -6})
    void jumpOfTheClockNeedsTimeToSettle(long seconds) {
        clock.advance(Duration.ofSeconds(seconds));
        assertThat(timestamps.areComparable()).isFalse();
        pass(44);
        assertThat(timestamps.areComparable()).isFalse();
        pass(1);
        assertThat(timestamps.areComparable()).isTrue();
    }

    @Test
    void outageOfTheDatabaseNeedsTimeToSettle() {
        timestamps.onDatabaseOutage();
        pass(44);
        assertThat(timestamps.areComparable()).isFalse();
        pass(1);
        assertThat(timestamps.areComparable()).isTrue();
    }
}
