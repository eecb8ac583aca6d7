package dev.myriarch.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class PasswordQueueTest {
    private final PasswordQueue queue = new PasswordQueue();

    @Test
    void whoSignedInBeforeDoesNotQueueBehindStrangers() throws Exception {
        assertThat(queue.compare("desk", () -> true)).contains(true);
        CountDownLatch comparing = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        List<FutureTask<Optional<Boolean>>> strangers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            String client = "stranger" + i;
            FutureTask<Optional<Boolean>> one =
                    new FutureTask<>(() -> queue.compare(client, () -> slow(comparing, end)));
            strangers.add(one);
            Thread.ofVirtual().start(one);
        }
        comparing.await();

        assertThat(queue.compare("desk", () -> true)).contains(true);

        end.countDown();
        for (FutureTask<Optional<Boolean>> one : strangers) {
            assertThat(one.get()).contains(false);
        }
    }

    @Test
    void aComparisonTakesNoCarrierOfVirtualThreads() throws Exception {
        FutureTask<Optional<Boolean>> isVirtual =
                new FutureTask<>(
                        () -> queue.compare("desk", () -> Thread.currentThread().isVirtual()));
        Thread.ofVirtual().start(isVirtual);
        assertThat(isVirtual.get()).contains(false);
    }

    private static boolean slow(CountDownLatch comparing, CountDownLatch end) {
        comparing.countDown();
        try {
            end.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return false;
    }
}
