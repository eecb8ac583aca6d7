package dev.myriarch.delivery.opamp.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class MessageConcurrencyLimiterTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final MessageConcurrencyLimiter limiter =
            new MessageConcurrencyLimiter(1, Duration.ofHours(1));
    private final List<String> done = new CopyOnWriteArrayList<>();

    private Thread waiting(String name) {
        Thread thread = Thread.ofVirtual().start(() -> limiter.run(0, () -> done.add(name)));
        Await.until(name + " waits", LONG, () -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    @Test
    void messagesWaitInTheOrderInWhichTheyCame() throws InterruptedException {
        Thread last =
                limiter.run(
                        0,
                        () -> {
                            Thread _ = waiting("second");
                            Thread third = waiting("third");
                            done.add("first");
                            return third;
                        });

        assertThat(last.join(LONG)).isTrue();
        assertThat(done).containsExactly("first", "second", "third");
        assertThat(limiter.delay()).isZero();
    }

    @Test
    void aMessageThatStepsAsideFreesItsPlaceOnce() throws InterruptedException {
        boolean _ =
                limiter.run(
                        0,
                        () -> {
                            Thread _ = waiting("next");
                            MessageConcurrencyLimiter.releasePermit();
                            Await.until("the next is done", LONG, () -> done.contains("next"));
                            return true;
                        });

        assertThat(limiter.run(0, () -> waiting("later")).join(LONG)).isTrue();
    }

    @Test
    void aMessageGoesOnWithoutAPlaceInTheEnd() {
        assertThat(new MessageConcurrencyLimiter(0, Duration.ofMillis(1)).run(0, () -> "heard"))
                .isEqualTo("heard");
    }

    @Test
    void pushesGiveWayBeforeWaitingReportsFillTheMemoryOfAgents() {
        MessageConcurrencyLimiter messageLimiter = new MessageConcurrencyLimiter();
        for (int i = 0; i < 1000; i++) {
            messageLimiter.begin(100);
        }
        assertThat(messageLimiter.delaysPushes()).isFalse();

        messageLimiter.begin(Math.toIntExact(Runtime.getRuntime().maxMemory() / 16));

        assertThat(messageLimiter.delaysPushes()).isTrue();
    }
}
