package dev.myriarch.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BoundedCycleTest {
    private static final List<String> FLEETS = List.of("a", "b", "c", "d", "e");

    private final SettableClock clock = new SettableClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final BoundedCycle<String> cycle = new BoundedCycle<>("planning", clock);

    private List<String> run(Duration each) {
        List<String> done = new ArrayList<>();
        cycle.run(
                FLEETS,
                fleet -> {
                    done.add(fleet);
                    clock.advance(each);
                });
        return done;
    }

    @Test
    void startsNoWorkAfterAMinuteAndContinuesThereInTheNextCycle() {
        assertThat(run(Duration.ofSeconds(30))).containsExactly("a", "b");
        assertThat(cycle.wasComplete()).isFalse();
        assertThat(run(Duration.ofSeconds(30))).containsExactly("c", "d");
        assertThat(run(Duration.ofSeconds(30))).containsExactly("e", "a");
        assertThat(run(Duration.ofSeconds(1))).containsExactly("b", "c", "d", "a", "e");
        assertThat(cycle.wasComplete()).isTrue();
    }

    @Test
    void aFailureStopsNoOtherFleetAndIsThrownAtTheEnd() {
        List<String> done = new ArrayList<>();
        assertThatThrownBy(() ->
                        cycle.run(
                                FLEETS,
                                fleet -> {
                                    if (fleet.equals("b")) {
                                        throw new IllegalStateException("b cannot be planned");
                                    }
                                    done.add(fleet);
                                }))
                .hasMessage("b cannot be planned");
        assertThat(done).containsExactly("a", "c", "d", "e");
    }
}
