package dev.myriarch.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CarriersTest {
    private static List<Integer> looks(Carriers carriers, int looks, Duration compiling) {
        return IntStream.range(0, looks).mapToObj(_ -> carriers.after(compiling)).toList();
    }

    @Test
    void theSpareOnesRestWhileJavaCompilesAndForASecondAfterIt() {
        Carriers carriers = new Carriers(4);
        assertThat(looks(carriers, 2, Carriers.LOOK)).containsExactly(4, 4);
        assertThat(looks(carriers, 6, Duration.ZERO)).containsExactly(4, 4, 4, 4, 8, 8);
        assertThat(carriers.after(Carriers.LOOK)).isEqualTo(4);
    }

    @Test
    void aMethodThatIsCompiledNowAndThenTakesNoneAway() {
        assertThat(looks(new Carriers(2), 20, Duration.ofMillis(10)).subList(5, 20))
                .containsOnly(6);
    }

    @Test
    void oneHandlerThatComputesStallsNobodyEvenOnOneCore() {
        assertThat(new Carriers(1).after(Carriers.LOOK)).isEqualTo(2);
    }
}
