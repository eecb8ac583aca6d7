package dev.myriarch.week;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShrinkerTest {
    @Test
    void keepsOnlyTheStepsAndEditsThatTheFailureNeeds() {
        List<String> steps =
                List.of(
                        "leader",
                        "push web.queue=v1 pay.batch=v2-drops",
                        "peak",
                        "wait 12",
                        "return",
                        "finish");

        assertThat(
                        Shrinker.shrink(
                                steps,
                                100,
                                each -> String.join(";", each).matches(".*drops.*wait (3|6|12).*")))
                .containsExactly("push pay.batch=v2-drops", "wait 3");
    }

    @Test
    void stopsAfterTheGivenNumberOfRuns() {
        assertThat(Shrinker.shrink(List.of("leader", "peak", "finish"), 1, _ -> true))
                .containsExactly("peak", "finish");
    }
}
