package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RolloutSchedulerTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-05-01T12:00:00Z"));
    private final List<String> done = new ArrayList<>();
    private boolean isBroken;
    private Optional<Instant> due = Optional.empty();

    private final RolloutScheduler scheduler =
            new RolloutScheduler(
                    clock, this::plan, Duration.ofSeconds(60), this::decide, Duration.ofSeconds(5));

    private Optional<Instant> decide() {
        done.add("decide");
        return due;
    }

    private void plan() {
        done.add("plan");
        if (isBroken) {
            throw new IllegalStateException("the fleet of the test cannot be planned");
        }
    }

    @Test
    void aFleetThatCannotBePlannedDoesNotHoldUpRollouts() {
        isBroken = true;
        for (int round = 0; round < 2; round++) {
            assertThatThrownBy(scheduler::run).hasMessageContaining("cannot be planned");
            clock.advance(Duration.ofSeconds(5));
        }
        assertThat(done).containsExactly("plan", "decide", "plan", "decide");
    }

    /** A window may be shorter than the time between two ticks. */
    @Test
    void whatIsDueEarlierIsNotMissed() {
        due = Optional.of(clock.instant().plusSeconds(2));
        scheduler.run();
        clock.advance(Duration.ofSeconds(1));
        scheduler.run();
        assertThat(done).containsExactly("plan", "decide");

        clock.advance(Duration.ofSeconds(1));
        scheduler.run();
        assertThat(done).containsExactly("plan", "decide", "decide");
    }

    @Test
    void eachHasItsTimeAndItsEvents() {
        scheduler.run();
        scheduler.run();
        assertThat(done).containsExactly("plan", "decide");

        scheduler.decideSoon();
        scheduler.run();
        clock.advance(Duration.ofSeconds(5));
        scheduler.run();
        assertThat(done).containsExactly("plan", "decide", "decide", "decide");

        scheduler.planSoon();
        scheduler.run();
        assertThat(done).endsWith("plan", "decide").hasSize(6);
    }
}
