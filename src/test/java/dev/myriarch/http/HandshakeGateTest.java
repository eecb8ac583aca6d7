package dev.myriarch.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HandshakeGateTest {
    private long now;
    private final HandshakeGate gate = new HandshakeGate(1, () -> now);

    @BeforeEach
    void takeTheOnlyPlace() {
        assertThat(gate.begin("first")).isCompletedWithValue(true);
    }

    private List<CompletableFuture<Boolean>> fill(IntFunction<String> client) {
        return IntStream.range(0, HandshakeGate.MAX_WAITING)
                .mapToObj(client)
                .map(gate::begin)
                .toList();
    }

    @Test
    void aFullLineRefusesAtOnceUntilItMoves() {
        List<CompletableFuture<Boolean>> crowd = fill(number -> "host" + number);

        assertThat(gate.begin("late")).isCompletedWithValue(false);
        assertThat(crowd).noneMatch(CompletableFuture::isDone);

        gate.leave();
        assertThat(crowd.getFirst()).isCompletedWithValue(true);
        assertThat(gate.begin("late")).isNotDone();
    }

    @Test
    void aHandshakeThatHasBegunComesFirstHoweverLongItWaited() {
        List<CompletableFuture<Boolean>> crowd = fill(_ -> "crowd");
        CompletableFuture<Boolean> begun = gate.proceed();
        assertThat(begun).isNotDone();
        now += HandshakeGate.MAX_WAIT.toNanos() + 1;

        gate.leave();

        assertThat(begun).isCompletedWithValue(true);
        assertThat(crowd).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void oneClientCannotKeepAnotherOut() {
        List<CompletableFuture<Boolean>> crowd = fill(_ -> "greedy");

        CompletableFuture<Boolean> other = gate.begin("other");

        assertThat(crowd.getFirst()).isCompletedWithValue(false);
        assertThat(gate.begin("greedy")).isCompletedWithValue(false);
        gate.leave();
        gate.leave();
        assertThat(other).isCompletedWithValue(true);
    }

    @Test
    void thoseWhoWaitedTooLongAreRefusedAndTheirRoomIsFree() {
        List<CompletableFuture<Boolean>> crowd = fill(number -> "site" + number % 3);
        now += HandshakeGate.MAX_WAIT.toNanos() + 1;

        gate.leave();

        assertThat(crowd).allSatisfy(each -> assertThat(each).isCompletedWithValue(false));
        assertThat(gate.begin("next")).isCompletedWithValue(true);
        assertThat(fill(_ -> "crowd")).noneMatch(CompletableFuture::isDone);
    }
}
