package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

final class BulkheadTest {
    @Test
    void whoeverComesWhenAllTurnsAreTakenIsToldToComeAgain() throws Exception {
        Bulkhead bulkhead = new Bulkhead(1, Duration.ofMillis(1));
        CountDownLatch taken = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> first =
                    threads.submit(() ->
                            bulkhead.take(() -> {
                                taken.countDown();
                                awaitQuietly(release);
                                return 1;
                            }));
            taken.await();
            try {
                assertThatThrownBy(() -> bulkhead.take(() -> 2))
                        .isInstanceOfSatisfying(
                                MyriarchException.class,
                                refused ->
                                        assertThat(refused.code())
                                                .isEqualTo(ErrorCode.TOO_MANY_REQUESTS));
            } finally {
                release.countDown();
            }
            assertThat(first.get()).isEqualTo(1);
        }
        assertThat(bulkhead.<Integer>take(() -> 3)).isEqualTo(3);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
