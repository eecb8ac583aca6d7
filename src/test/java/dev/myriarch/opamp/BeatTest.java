package dev.myriarch.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BeatTest {
    /** The clock of a machine may begin below zero. */
    private final AtomicLong nanos = new AtomicLong(Duration.ofSeconds(-1).toNanos());

    private final Beat beat = new Beat(nanos::get);

    private void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private void crowd() {
        for (int member = 1; member < Beat.CROWD; member++) {
            assertThat(beat.new Member().pause()).isZero();
        }
        assertThat(beat.new Member().pause()).isPositive();
    }

    @Test
    void oneAgentIsNoCrowdHoweverMuchItSends() {
        Beat.Member member = beat.new Member();
        for (int report = 0; report < 10 * Beat.CROWD; report++) {
            assertThat(member.pause()).isZero();
        }
    }

    @Test
    void askingMakesNoCrowd() {
        for (int push = 0; push < 10 * Beat.CROWD; push++) {
            assertThat(beat.isCrowded()).isFalse();
        }
        crowd();
        assertThat(beat.isCrowded()).isTrue();
    }

    @Test
    void aCrowdWaitsForTheSameMoments() {
        crowd();
        for (int member = 0; member < 250; member++) {
            advance(Duration.ofMillis(7));
            Duration pause = beat.new Member().pause();

            assertThat(pause).isBetween(Beat.LEAST, Beat.LEAST.plus(Beat.EVERY));
            assertThat((nanos.get() + pause.toNanos()) % Beat.EVERY.toNanos()).isZero();
        }
    }

    @Test
    void nobodyWaitsTwoSecondsAfterACrowd() {
        crowd();
        advance(Duration.ofSeconds(1));
        assertThat(beat.new Member().pause()).isPositive();
        advance(Duration.ofSeconds(1));
        assertThat(beat.new Member().pause()).isZero();
    }
}
