package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void theBurstCanBeTakenAtOnceAndNoMore() {
        TokenBucket bucket = new TokenBucket(1, 3, START);

        assertThat(bucket.tryTake(START)).isTrue();
        assertThat(bucket.tryTake(START)).isTrue();
        assertThat(bucket.tryTake(START)).isTrue();
        assertThat(bucket.tryTake(START)).isFalse();
        assertThat(bucket.untilNext(START)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void theDebtIsAtMostOneBurstAlsoAfterTheRateHasFallen() {
        TokenBucket bucket = new TokenBucket(200, 400, START);
        for (int taken = 0; taken < 600; taken++) {
            bucket.take(START);
        }

        bucket.resize(4, 8);
        assertThat(bucket.untilNext(START)).isEqualTo(Duration.ofMillis(2250));
        bucket.take(START);
        assertThat(bucket.untilNext(START)).isEqualTo(Duration.ofMillis(2250));
    }

    @Test
    void whatComesBackIsBoundedByTheBurst() {
        TokenBucket bucket = new TokenBucket(2, 2, START);
        bucket.tryTake(START);
        bucket.tryTake(START);

        assertThat(bucket.tryTake(START.plusMillis(499))).isFalse();
        assertThat(bucket.tryTake(START.plusMillis(500))).isTrue();
        Instant later = START.plusSeconds(3600);
        assertThat(bucket.tryTake(later)).isTrue();
        assertThat(bucket.tryTake(later)).isTrue();
        assertThat(bucket.tryTake(later)).isFalse();
    }

    @Test
    void clockThatIsSetBackGivesNoTokenAndDelaysNone() {
        TokenBucket bucket = new TokenBucket(1, 1, START);
        bucket.tryTake(START);
        Instant earlier = START.minusSeconds(60);

        assertThat(bucket.tryTake(earlier)).isFalse();
        assertThat(bucket.tryTake(earlier.plusMillis(999))).isFalse();
        assertThat(bucket.tryTake(earlier.plusSeconds(2))).isTrue();
    }

    @Test
    void timesThatArriveOutOfOrderAreCountedOnce() {
        TokenBucket bucket = new TokenBucket(1, 1, START);
        bucket.tryTake(START);

        assertThat(bucket.tryTake(START.minusMillis(900))).isFalse();
        assertThat(bucket.tryTake(START.plusMillis(500))).isFalse();
        assertThat(bucket.tryTake(START.plusSeconds(1))).isTrue();
    }

    @Test
    void whatIsGivenBackCanBeTakenAgainAndIsNoMoreThanTheBurst() {
        TokenBucket bucket = new TokenBucket(1, 1, START);
        bucket.tryTake(START);
        bucket.giveBack();
        bucket.giveBack();

        assertThat(bucket.tryTake(START)).isTrue();
        assertThat(bucket.tryTake(START)).isFalse();
    }
}
