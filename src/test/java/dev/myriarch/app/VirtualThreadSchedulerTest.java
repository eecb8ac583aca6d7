package dev.myriarch.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class VirtualThreadSchedulerTest {
    private static final Duration ON_TIME = Duration.ofMillis(3);

    private static List<Integer> looks(
            VirtualThreadScheduler carriers, int looks, Duration compiling) {
        return IntStream.range(0, looks).mapToObj(_ -> carriers.after(compiling, ON_TIME)).toList();
    }

    @Test
    void spareOnesRestWhileJavaCompilesAndForASecondAfterIt() {
        VirtualThreadScheduler carriers = new VirtualThreadScheduler(4);
        assertThat(looks(carriers, 2, VirtualThreadScheduler.LOOK)).containsExactly(5, 5);
        assertThat(looks(carriers, 6, Duration.ZERO)).containsExactly(5, 5, 5, 5, 8, 8);
        assertThat(carriers.after(VirtualThreadScheduler.LOOK, ON_TIME)).isEqualTo(5);
    }

    @Test
    void spareOnesRestWhileThreadsWaitLongForAProcessorAndForASecondAfterIt() {
        VirtualThreadScheduler carriers = new VirtualThreadScheduler(2);
        assertThat(looks(carriers, 5, Duration.ZERO)).endsWith(6);

        assertThat(carriers.after(Duration.ZERO, Duration.ofMillis(15))).isEqualTo(3);

        assertThat(looks(carriers, 5, Duration.ZERO)).containsExactly(3, 3, 3, 3, 6);
    }

    @Test
    void aMethodThatIsCompiledNowAndThenTakesNoneAway() {
        assertThat(looks(new VirtualThreadScheduler(2), 20, Duration.ofMillis(10)).subList(5, 20))
                .containsOnly(6);
    }

    @Test
    void aHandshakeOnEachCoreAlwaysLeavesOneForOthers() {
        for (int cores : List.of(1, 2, 16)) {
            assertThat(
                            new VirtualThreadScheduler(cores)
                                    .after(VirtualThreadScheduler.LOOK, ON_TIME))
                    .isGreaterThan(cores);
        }
    }
}
