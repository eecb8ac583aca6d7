package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.JavaCommand;
import dev.myriarch.testing.ProcessUnderTest;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SchedulerWatchdogServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void endsADeadlockOfPinnedCarriersAndRestoresTheirNumber(@TempDir Path directory) {
        List<String> command =
                JavaCommand.custom(
                        JavaCommand.CLASS_PATH,
                        JavaCommand.options("-Djdk.virtualThreadScheduler.parallelism=1"),
                        Deadlock.class.getName(),
                        List.of());
        try (ProcessUnderTest process = ProcessUnderTest.start(command, directory, Map.of())) {
            assertThat(process.awaitLine("deadlocked: ", LIMIT)).isEqualTo("true");
            assertThat(process.awaitLine("carriers afterwards: ", LIMIT)).isEqualTo("1");
        }
    }

    /** The only carrier waits in a class initializer for a virtual thread that needs a carrier. */
    static final class Deadlock {
        private static final CountDownLatch PINNED = new CountDownLatch(1);
        private static final Semaphore RELEASE = new Semaphore(0);

        private Deadlock() {}

        public static void main(String[] args) throws InterruptedException {
            Thread pinned = Thread.startVirtualThread(Initializer::load);
            PINNED.await();
            Thread releasing = Thread.startVirtualThread(RELEASE::release);
            System.out.println("deadlocked: " + !releasing.join(Duration.ofSeconds(1)));

            SchedulerWatchdog.start();
            pinned.join();

            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            Await.until(
                    "the added carriers are gone", LIMIT, () -> scheduler.getParallelism() == 1);
            System.out.println("carriers afterwards: " + scheduler.getParallelism());
        }

        private static final class Initializer {
            static {
                PINNED.countDown();
                RELEASE.acquireUninterruptibly();
            }

            private Initializer() {}

            static void load() {}
        }
    }
}
