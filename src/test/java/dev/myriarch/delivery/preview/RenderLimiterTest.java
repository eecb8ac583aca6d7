package dev.myriarch.delivery.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RenderLimiterTest {
    private final AtomicLong seconds = new AtomicLong();
    private final RenderLimiter limiter =
            new RenderLimiter(() -> Instant.ofEpochSecond(seconds.get()));

    @Test
    void fleetsShareOneTimeLimit() {
        Function<String, Long> planner = limiter.acrossFleets(_ -> seconds.addAndGet(11));

        assertThat(planner.apply("a")).isEqualTo(11);
        assertThat(planner.apply("b")).isEqualTo(22);
        assertThatThrownBy(() -> planner.apply("c")).hasMessageContaining("before fleet c");
    }

    @ParameterizedTest
    @CsvSource({"1, 5001", "4, 1501", "100, 61"})
    void theFleetsOfAnUndoShareSixSecondsWhateverTheirSize(int fleets, int hostsOfEach) {
        var millis = new AtomicLong();
        var shared = new RenderLimiter(() -> Instant.ofEpochMilli(millis.get()));
        Function<String, Long> planner =
                shared.acrossFleets(_ ->
                        shared.takeShare(
                                fleets,
                                isOver -> {
                                    long hosts = 0;
                                    for (; !isOver.getAsBoolean(); hosts++) {
                                        millis.incrementAndGet();
                                    }
                                    return hosts;
                                }));

        for (int fleet = 0; fleet < fleets; fleet++) {
            assertThat(planner.apply("f" + fleet)).isEqualTo(hostsOfEach);
        }
    }

    @Test
    void anOptionalRenderingExpiresWhileAllPermitsAreTaken() {
        BooleanSupplier isExpired = () -> limiter.takeOrExpire(BooleanSupplier::getAsBoolean);
        boolean whenBusy = limiter.take(_ -> limiter.take(_ -> isExpired.getAsBoolean()));

        assertThat(whenBusy).isTrue();
        assertThat(isExpired.getAsBoolean()).isFalse();
    }
}
