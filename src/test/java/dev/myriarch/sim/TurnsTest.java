package dev.myriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class TurnsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void anotherRateBeginsBehindTheTurnsThatAreGiven() {
        Turns turns = new Turns(10);
        assertThat(turns.take(NOW)).isEqualTo(NOW);

        turns.rate(2);

        assertThat(turns.take(NOW)).isEqualTo(NOW.plusMillis(100));
        assertThat(turns.take(NOW)).isEqualTo(NOW.plusMillis(600));
    }
}
