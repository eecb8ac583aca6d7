package dev.myriarch.lib.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class CriticalThreadTest {
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();

    private void run(Runnable work) throws InterruptedException {
        Thread thread =
                Thread.ofPlatform().uncaughtExceptionHandler((_, e) -> uncaught.add(e)).start(work);
        thread.join();
    }

    @Test
    void aPlannedEndIsNoFailure() throws InterruptedException {
        run(CriticalThread.work("the job", () -> true, () -> {}));

        assertThat(uncaught).isEmpty();
    }

    @Test
    void anEndThatNobodyAskedForReachesTheHandler() throws InterruptedException {
        run(CriticalThread.work("the job", () -> false, () -> {}));

        assertThat(uncaught)
                .singleElement()
                .isInstanceOf(CriticalThread.EndedException.class)
                .extracting(Throwable::getMessage)
                .isEqualTo("the job ended unexpectedly");
    }

    @Test
    void aFailureEndsTheWorkAlsoWhileItsEndIsPlanned() throws InterruptedException {
        StackOverflowError overflow = new StackOverflowError();
        run(
                CriticalThread.work(
                        "the job",
                        () -> true,
                        () -> {
                            throw overflow;
                        }));

        assertThat(uncaught).singleElement().isInstanceOf(CriticalThread.EndedException.class);
        assertThat(uncaught.getFirst()).hasCause(overflow);
    }

    @Test
    void lackOfMemoryReachesTheHandlerAlsoWhenItWasCaughtAndWrapped() throws InterruptedException {
        RuntimeException wrapped =
                new IllegalStateException(new IllegalArgumentException(new OutOfMemoryError()));
        run(() -> {
            CriticalThread.survive(new IllegalStateException("harmless"));
            CriticalThread.survive(new StackOverflowError());
            CriticalThread.survive(wrapped);
        });

        assertThat(uncaught).containsExactly(wrapped);
    }
}
