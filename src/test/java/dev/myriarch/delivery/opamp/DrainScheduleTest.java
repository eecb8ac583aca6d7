package dev.myriarch.delivery.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

final class DrainScheduleTest {
    private static final int STEPS_PER_SECOND = 4;

    /** The closes of each step. */
    private static List<Integer> drain(
            int connections, int seconds, int drainRate, IntPredicate hasPeerAtSecond) {
        DrainSchedule schedule = new DrainSchedule(Duration.ofSeconds(seconds), drainRate);
        List<Integer> steps = new ArrayList<>();
        for (int remaining = connections; remaining > 0; remaining -= steps.getLast()) {
            int step = steps.size();
            steps.add(
                    schedule.due(
                            DrainSchedule.STEP.multipliedBy(step),
                            remaining,
                            hasPeerAtSecond.test(step / STEPS_PER_SECOND)));
        }
        return steps;
    }

    @Test
    void closesEvenlyAndUsesItsTimeUnlessTheFleetIsSmall() {
        Random random = Seeds.random();
        for (int run = 0; run < 500; run++) {
            int connections = 1 + random.nextInt(1 << random.nextInt(16));
            int seconds = random.nextInt(1, 586);
            int drainRate = 1 + random.nextInt(1 << random.nextInt(10));
            double rate = Math.max(Math.min(20, drainRate), (double) connections / seconds);

            List<Integer> steps = drain(connections, seconds, drainRate, _ -> true);

            assertThat(Collections.max(steps))
                    .isLessThanOrEqualTo((int) (rate / STEPS_PER_SECOND) + 1);
            double expected = connections / rate;
            assertThat((double) steps.size() / STEPS_PER_SECOND)
                    .isBetween(expected - 1, Math.min(seconds, expected + 1));
        }
    }

    @Test
    void smallFleetStopsInSeconds() {
        assertThat(drain(60, 245, 100, _ -> true)).hasSize(3 * STEPS_PER_SECOND);
    }

    @Test
    void endsThreeSecondsAfterTheLastPeerIsGone() {
        Random random = Seeds.random();
        for (int run = 0; run < 200; run++) {
            int goneAt = run;
            assertThat(
                            drain(
                                    random.nextInt(5000, 30_000),
                                    245,
                                    random.nextInt(1, 200),
                                    second -> second < goneAt))
                    .hasSize((goneAt + 3) * STEPS_PER_SECOND);
        }
    }

    @Test
    void slowsDownAgainWhenAPeerAppears() {
        assertThat(drain(5000, 245, 100, second -> second >= 1).stream().skip(STEPS_PER_SECOND))
                .isNotEmpty()
                .allMatch(due -> due <= 5);
    }

    @Test
    void pauseOfTheProcessCausesNoBurst() {
        DrainSchedule schedule = new DrainSchedule(Duration.ofSeconds(245), 100);

        assertThat(schedule.due(Duration.ofSeconds(45), 5000, true)).isEqualTo(13);
    }
}
