package dev.myriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;

final class ConnectRateLimiterTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final SettableClock clock = new SettableClock(NOW);
    private final PriorityQueue<Map.Entry<Instant, Runnable>> alarms =
            new PriorityQueue<>(Map.Entry.comparingByKey());
    private final ConnectRateLimiter connectLimiter =
            new ConnectRateLimiter(1, clock, (at, action) -> alarms.add(Map.entry(at, action)));

    /** When each one connected, in milliseconds. */
    private final List<Long> connected = new ArrayList<>();

    private void come(int agents) {
        for (int agent = 0; agent < agents; agent++) {
            connectLimiter.take(
                    () -> connected.add(Duration.between(NOW, clock.instant()).toMillis()));
        }
    }

    private void pass(long millis) {
        clock.advance(Duration.ofMillis(millis));
        while (!alarms.isEmpty() && !alarms.element().getKey().isAfter(clock.instant())) {
            alarms.remove().getValue().run();
        }
    }

    @Test
    void anotherRateCountsForThoseWhoWaitAlready() {
        come(4);

        connectLimiter.rate(10);

        for (int step = 0; step < 20; step++) {
            pass(100);
        }
        assertThat(connected).containsExactly(0L, 1000L, 1100L, 1200L);
    }

    @Test
    void aLateAlarmCatchesUpButAPauseSavesNoTurns() {
        come(3);
        pass(10_000);
        come(2);
        pass(1000);

        assertThat(connected).containsExactly(0L, 10_000L, 10_000L, 10_000L, 11_000L);
    }

    @Test
    void nobodyWaitsInARush() {
        connectLimiter.rush(NOW.plusSeconds(1));

        come(3);

        assertThat(connected).containsExactly(0L, 0L, 0L);
    }
}
