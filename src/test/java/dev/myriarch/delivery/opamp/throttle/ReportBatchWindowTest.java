package dev.myriarch.delivery.opamp.throttle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.BurstDetector;
import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReportBatchWindowTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    /** The clock of a machine may begin below zero. */
    private static final long ORIGIN = Duration.ofMillis(-930).toNanos();

    private final AtomicLong nanos = new AtomicLong(ORIGIN);

    private final List<Duration> timers = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<Boolean> rung = CompletableFuture.completedFuture(true);
    private final ReportBatchWindow batchWindow = new ReportBatchWindow(nanos::get, this::sleep);

    private void sleep(long time) {
        timers.add(Duration.ofNanos(time));
        rung.join();
    }

    private void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private void crowd() {
        for (int member = 1; member < BurstDetector.THRESHOLD; member++) {
            assertThat(batchWindow.new Member().await()).isFalse();
        }
        assertThat(timers).isEmpty();
        assertThat(batchWindow.new Member().await()).isTrue();
        timers.clear();
    }

    @Test
    void oneAgentIsNoCrowdHoweverMuchItSends() {
        ReportBatchWindow.Member member = batchWindow.new Member();
        for (int report = 0; report < 10 * BurstDetector.THRESHOLD; report++) {
            assertThat(member.await()).isFalse();
        }
    }

    @Test
    void askingMakesNoCrowd() {
        for (int push = 0; push < 10 * BurstDetector.THRESHOLD; push++) {
            assertThat(batchWindow.isActive()).isFalse();
        }
        crowd();
        assertThat(batchWindow.isActive()).isTrue();
    }

    @Test
    void aCrowdWaitsForTheSameMoments() {
        crowd();
        for (int member = 0; member < 250; member++) {
            advance(Duration.ofMillis(7));
            assertThat(batchWindow.new Member().await()).isTrue();
            Duration pause = timers.removeFirst();

            assertThat(pause)
                    .isBetween(
                            ReportBatchWindow.MIN_DELAY,
                            ReportBatchWindow.MIN_DELAY.plus(ReportBatchWindow.INTERVAL));
            assertThat(
                            (nanos.get() - ORIGIN + pause.toNanos())
                                    % ReportBatchWindow.INTERVAL.toNanos())
                    .isZero();
        }
    }

    @Test
    void allWhoWaitForOneBeatShareOneTimer() throws InterruptedException {
        crowd();
        rung = new CompletableFuture<>();
        List<Thread> members =
                Stream.generate(() ->
                                Thread.startVirtualThread(() -> batchWindow.new Member().await()))
                        .limit(50)
                        .toList();
        Await.until(
                "all wait",
                LONG,
                () ->
                        members.stream()
                                .allMatch(each ->
                                        LockSupport.getBlocker(each)
                                                instanceof ForkJoinPool.ManagedBlocker));

        assertThat(timers).hasSize(1);
        rung.complete(true);
        for (Thread member : members) {
            assertThat(member.join(LONG)).isTrue();
        }
    }

    @Test
    void nobodyWaitsTwoSecondsAfterACrowd() {
        crowd();
        advance(Duration.ofSeconds(1));
        assertThat(batchWindow.new Member().await()).isTrue();
        advance(Duration.ofSeconds(1));
        assertThat(batchWindow.new Member().await()).isFalse();
    }
}
