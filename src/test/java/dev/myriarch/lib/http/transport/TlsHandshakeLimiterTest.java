package dev.myriarch.lib.http.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TlsHandshakeLimiterTest {
    private long now;
    private final TlsHandshakeLimiter handshakeLimiter = new TlsHandshakeLimiter(1, () -> now);

    @BeforeEach
    void takeTheOnlyPlace() {
        assertThat(handshakeLimiter.begin("first")).isCompletedWithValue(true);
    }

    private List<CompletableFuture<Boolean>> fill(IntFunction<String> client) {
        return IntStream.range(0, TlsHandshakeLimiter.MAX_WAITING)
                .mapToObj(client)
                .map(handshakeLimiter::begin)
                .toList();
    }

    @Test
    void aFullLineRefusesAtOnceUntilItMoves() {
        List<CompletableFuture<Boolean>> crowd = fill(number -> "host" + number);

        assertThat(handshakeLimiter.begin("late")).isCompletedWithValue(false);
        assertThat(crowd).noneMatch(CompletableFuture::isDone);

        handshakeLimiter.leave();
        assertThat(crowd.getFirst()).isCompletedWithValue(true);
        assertThat(handshakeLimiter.begin("late")).isNotDone();
    }

    @Test
    void aHandshakeThatHasBegunComesFirstHoweverLongItWaited() {
        List<CompletableFuture<Boolean>> crowd = fill(_ -> "crowd");
        CompletableFuture<Boolean> begun = handshakeLimiter.proceed();
        assertThat(begun).isNotDone();
        now += TlsHandshakeLimiter.MAX_WAIT.toNanos() + 1;

        handshakeLimiter.leave();

        assertThat(begun).isCompletedWithValue(true);
        assertThat(crowd).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void newHandshakesGetATenthOfTheTimeOnlyUnderOverload() {
        AtomicBoolean overloaded = new AtomicBoolean();
        handshakeLimiter.throttleWhile(overloaded::get);
        handshakeLimiter.runFirstStep(() -> now += Duration.ofMillis(2).toNanos());
        assertThat(handshakeLimiter.pause()).isZero();

        overloaded.set(true);
        assertThat(handshakeLimiter.pause()).isEqualTo(Duration.ofMillis(18));

        handshakeLimiter.runFirstStep(() -> now += Duration.ofSeconds(3).toNanos());
        assertThat(handshakeLimiter.pause()).isEqualTo(TlsHandshakeLimiter.MAX_PAUSE);
    }

    @Test
    void oneClientCannotKeepAnotherOut() {
        List<CompletableFuture<Boolean>> crowd = fill(_ -> "greedy");

        CompletableFuture<Boolean> other = handshakeLimiter.begin("other");

        assertThat(crowd.getFirst()).isCompletedWithValue(false);
        assertThat(handshakeLimiter.begin("greedy")).isCompletedWithValue(false);
        handshakeLimiter.leave();
        handshakeLimiter.leave();
        assertThat(other).isCompletedWithValue(true);
    }

    @Test
    void thoseWhoWaitedTooLongAreRefusedAndTheirRoomIsFree() {
        List<CompletableFuture<Boolean>> crowd = fill(number -> "site" + number % 3);
        now += TlsHandshakeLimiter.MAX_WAIT.toNanos() + 1;

        handshakeLimiter.leave();

        assertThat(crowd).allSatisfy(each -> assertThat(each).isCompletedWithValue(false));
        assertThat(handshakeLimiter.begin("next")).isCompletedWithValue(true);
        assertThat(fill(_ -> "crowd")).noneMatch(CompletableFuture::isDone);
    }
}
