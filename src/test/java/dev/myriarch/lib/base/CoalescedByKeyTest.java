package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class CoalescedByKeyTest {
    @Test
    void thoseWhoAskForTheSameShareItAndWaitForNobodyElse() throws Exception {
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        CountDownLatch release = new CountDownLatch(1);
        CoalescedByKey<String, String> coalesced =
                new CoalescedByKey<>(key -> {
                    if (key.equals("slow")) {
                        most.accumulateAndGet(running.incrementAndGet(), Math::max);
                        awaitQuietly(release);
                        running.decrementAndGet();
                    }
                    return "of " + key;
                });
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> slow = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                slow.add(threads.submit(() -> coalesced.apply("slow")));
            }
            Await.until("one runs", Duration.ofSeconds(30), () -> running.get() > 0);
            assertThat(coalesced.apply("other")).isEqualTo("of other");
            release.countDown();
            for (Future<String> each : slow) {
                assertThat(each.get()).isEqualTo("of slow");
            }
        }
        assertThat(most).as("computations of the same at a time").hasValue(1);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
