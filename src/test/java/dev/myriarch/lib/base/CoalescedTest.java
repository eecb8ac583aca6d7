package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class CoalescedTest {
    private final AtomicInteger computations = new AtomicInteger();

    @Test
    void everyQuestionGetsAResultOfItsOwnWhereNobodyWaits() {
        AtomicInteger count = new AtomicInteger();
        Coalesced<Integer> coalesced = new Coalesced<>(count::incrementAndGet);
        assertThat(coalesced.get()).isEqualTo(1);
        assertThat(coalesced.get()).isEqualTo(2);
    }

    @Test
    void callersDuringAComputationShareTheNextOne() throws Exception {
        List<Future<Integer>> calls = callDuringFirstComputation(number -> number);

        assertThat(calls.getFirst().get()).isEqualTo(1);
        for (Future<Integer> call : calls.subList(1, calls.size())) {
            assertThat(call.get()).isEqualTo(2);
        }
        assertThat(computations).hasValue(2);
    }

    @Test
    void aFailureReachesAllWhoShareItAndNoOther() throws Exception {
        IllegalStateException failure = new IllegalStateException("unavailable");
        List<Future<Integer>> calls =
                callDuringFirstComputation(number -> {
                    if (number == 2) {
                        throw failure;
                    }
                    return number;
                });

        assertThat(calls.getFirst().get()).isEqualTo(1);
        for (Future<Integer> call : calls.subList(1, calls.size())) {
            assertThatThrownBy(call::get).cause().isSameAs(failure);
        }
    }

    @Test
    void aFailureIsNotKeptForTheNextCall() {
        Coalesced<Integer> coalesced =
                new Coalesced<>(() -> {
                    if (computations.incrementAndGet() == 1) {
                        throw new IllegalStateException("unavailable");
                    }
                    return computations.get();
                });
        assertThatThrownBy(coalesced::get).isInstanceOf(IllegalStateException.class);
        assertThat(coalesced.get()).isEqualTo(2);
    }

    /** Makes 21 calls. The first one's computation ends when the other 20 are blocked. */
    private List<Future<Integer>> callDuringFirstComputation(IntUnaryOperator result) {
        CountDownLatch release = new CountDownLatch(1);
        Coalesced<Integer> coalesced =
                new Coalesced<>(() -> {
                    int number = computations.incrementAndGet();
                    awaitQuietly(release);
                    return result.applyAsInt(number);
                });
        List<Future<Integer>> calls = new ArrayList<>();
        for (int i = 0; i < 21; i++) {
            FutureTask<Integer> call = new FutureTask<>(coalesced::get);
            calls.add(call);
            Thread caller = Thread.ofPlatform().daemon().start(call);
            Await.until(
                    "the caller is blocked",
                    Duration.ofSeconds(30),
                    () -> LockSupport.getBlocker(caller) != null);
        }
        release.countDown();
        return calls;
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
