package dev.myriarch.opamp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class WorkplacesTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Workplaces places = new Workplaces(1, Duration.ofHours(1));
    private final List<String> done = new CopyOnWriteArrayList<>();

    private Thread waiting(String name) {
        Thread thread = Thread.ofVirtual().start(() -> places.run(() -> done.add(name)));
        Await.until(name + " waits", LONG, () -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    @Test
    void messagesWaitInTheOrderInWhichTheyCame() throws InterruptedException {
        Thread last =
                places.run(() -> {
                    Thread _ = waiting("second");
                    Thread third = waiting("third");
                    done.add("first");
                    return third;
                });

        assertThat(last.join(LONG)).isTrue();
        assertThat(done).containsExactly("first", "second", "third");
        assertThat(places.delay()).isZero();
    }

    @Test
    void aMessageThatStepsAsideFreesItsPlaceOnce() throws InterruptedException {
        boolean _ =
                places.run(() -> {
                    Thread _ = waiting("next");
                    Workplaces.releasePermit();
                    Await.until("the next is done", LONG, () -> done.contains("next"));
                    return true;
                });

        assertThat(places.run(() -> waiting("later")).join(LONG)).isTrue();
    }

    @Test
    void aMessageGoesOnWithoutAPlaceInTheEnd() {
        assertThat(new Workplaces(0, Duration.ofMillis(1)).run(() -> "heard")).isEqualTo("heard");
    }

    @Test
    void pushesGiveWayBeforeWaitingReportsFillTheMemoryOfAgents() {
        Backlog backlog = new Backlog();
        for (int i = 0; i < 1000; i++) {
            backlog.begin(100);
        }
        assertThat(backlog.delaysPushes()).isFalse();

        backlog.begin(Math.toIntExact(Runtime.getRuntime().maxMemory() / 16));

        assertThat(backlog.delaysPushes()).isTrue();
    }
}
