package dev.myriarch.delivery.opamp.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class MessageConcurrencyLimiterTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final MessageConcurrencyLimiter limiter =
            new MessageConcurrencyLimiter(1, Duration.ofHours(1));
    private final PeerMemory memory = PeerMemory.ofShares(1 << 20);
    private final List<String> done = new CopyOnWriteArrayList<>();

    private Thread waiting(String name) {
        Thread thread =
                Thread.ofVirtual().start(() -> limiter.run(memory, 0, () -> done.add(name)));
        Await.until(name + " waits", LONG, () -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    @Test
    void messagesWaitInTheOrderInWhichTheyCame() throws InterruptedException {
        Thread last =
                limiter.run(
                                memory,
                                0,
                                () -> {
                                    Thread _ = waiting("second");
                                    Thread third = waiting("third");
                                    done.add("first");
                                    return third;
                                })
                        .orElseThrow();

        assertThat(last.join(LONG)).isTrue();
        assertThat(done).containsExactly("first", "second", "third");
        assertThat(limiter.delay()).isZero();
    }

    @Test
    void aMessageThatStepsAsideFreesItsPlaceOnce() throws InterruptedException {
        Optional<Boolean> _ =
                limiter.run(
                        memory,
                        0,
                        () -> {
                            Thread _ = waiting("next");
                            MessageConcurrencyLimiter.releasePermit();
                            Await.until("the next is done", LONG, () -> done.contains("next"));
                            return true;
                        });

        assertThat(limiter.run(memory, 0, () -> waiting("later")).orElseThrow().join(LONG))
                .isTrue();
    }

    @Test
    void aMessageThatWaitsForItsPermitHoldsNoMemoryForParsing() throws InterruptedException {
        int large = 1 << 20;
        Thread next =
                Thread.ofVirtual()
                        .unstarted(() -> limiter.run(memory, large, () -> done.add("large")));

        Optional<Boolean> _ =
                limiter.run(
                        memory,
                        0,
                        () -> {
                            next.start();
                            Await.until("it waits", LONG, () -> limiter.waiting() == 1);
                            memory.turn(PeerMemory.Kind.AGENTS, large).orElseThrow().close();
                            return true;
                        });

        assertThat(next.join(LONG)).isTrue();
        assertThat(done).containsExactly("large");
    }

    @Test
    void onlyAMessageThatWaitsForMemoryReleasesItsPermit() throws InterruptedException {
        int large = 1 << 20;
        MessageConcurrencyLimiter two = new MessageConcurrencyLimiter(2, Duration.ofHours(1));
        Thread blocked =
                Thread.ofVirtual().unstarted(() -> two.run(memory, large, () -> done.add("large")));
        Thread third =
                Thread.ofVirtual().unstarted(() -> two.run(memory, 0, () -> done.add("third")));
        Supplier<Boolean> withBothPermits =
                () -> {
                    third.start();
                    Await.until("it asks", LONG, () -> two.waiting() == 1 || !done.isEmpty());
                    return done.add("second");
                };

        try (PeerMemory.Turn _ = memory.turn(PeerMemory.Kind.AGENTS, large).orElseThrow()) {
            blocked.start();
            Await.until("it waits", LONG, () -> memory.waiting(PeerMemory.Kind.AGENTS) == 1);
            assertThat(two.run(memory, 0, () -> two.run(memory, 0, withBothPermits))).isPresent();
        }

        assertThat(third.join(LONG) && blocked.join(LONG)).isTrue();
        assertThat(done).containsSubsequence("second", "third");
    }

    @Test
    void aMessageGoesOnWithoutAPlaceInTheEnd() {
        assertThat(
                        new MessageConcurrencyLimiter(0, Duration.ofMillis(1))
                                .run(memory, 0, () -> "heard"))
                .contains("heard");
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
