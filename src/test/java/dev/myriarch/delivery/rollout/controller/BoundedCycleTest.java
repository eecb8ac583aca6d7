package dev.myriarch.delivery.rollout.controller;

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

    private final List<String> done = new ArrayList<>();

    private void run(Duration each) {
        done.clear();
        cycle.run(
                FLEETS,
                fleet -> {
                    done.add(fleet);
                    clock.advance(each);
                });
    }

    @Test
    void startsNoWorkAfterAMinuteAndContinuesThereInTheNextCycle() {
        for (List<String> expected :
                List.of(List.of("a", "b"), List.of("c", "d"), List.of("e", "a"))) {
            assertThatThrownBy(() -> run(Duration.ofSeconds(30)))
                    .hasMessage(
                            "planning reached its time limit of 60 s; 3 of 5 go first in the next cycle");
            assertThat(done).isEqualTo(expected);
        }
        run(Duration.ofSeconds(1));
        assertThat(done).containsExactly("b", "c", "d", "a", "e");
    }

    @Test
    void aFailureStopsNoOtherFleetAndIsThrownAtTheEnd() {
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
