package dev.myriarch.app.server;

import dev.myriarch.app.settings.ShutdownBudget;
import dev.myriarch.app.settings.StartupException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a server until SIGTERM, SIGINT or a failure that it reports, then shuts it down gracefully.
 */
public final class ServerRunner {
    private static final Logger LOG = System.getLogger("dev.myriarch.app");

    private ServerRunner() {}

    /**
     * A signal runs the shutdown hooks at once, while the main thread still waits: the hook lets it
     * go, waits for the stop in order, and ends the process with success instead of the signal's
     * number.
     *
     * @param timeout how long agents and requests may take at the stop; what takes much longer is
     *     left behind with the process
     * @param start gets what stops the server with a message, when it cannot go on
     * @return the exit code
     * @throws StartupException with that message
     */
    public static int run(
            Duration timeout, Function<Consumer<String>, ? extends AutoCloseable> start) {
        SchedulerWatchdog.start();
        CountDownLatch stopped = new CountDownLatch(1);
        CountDownLatch stop = stopOnSignal(stopped, timeout.plus(ShutdownBudget.FOR_CLEANUP));
        List<String> failures = new CopyOnWriteArrayList<>();
        Consumer<String> fail =
                message -> {
                    failures.add(message);
                    stop.countDown();
                };
        try {
            untilStopped(start.apply(fail), stop);
        } finally {
            stopped.countDown();
        }
        if (!failures.isEmpty()) {
            throw new StartupException(failures.getFirst());
        }
        return 0;
    }

    private static void untilStopped(AutoCloseable started, CountDownLatch stop) {
        try (started) {
            stop.await();
            LOG.log(Level.INFO, "stopping");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the stop failed", e);
        }
        LOG.log(Level.INFO, "stopped");
    }

    private static CountDownLatch stopOnSignal(CountDownLatch stopped, Duration limit) {
        CountDownLatch stop = new CountDownLatch(1);
        Thread main = Thread.currentThread();
        Thread hook =
                Thread.ofPlatform()
                        .name("stop")
                        .unstarted(() -> {
                            boolean running = stopped.getCount() > 0;
                            stop.countDown();
                            boolean inOrder = awaitStop(stopped, limit, main);
                            if (running || !inOrder) {
                                Runtime.getRuntime().halt(inOrder ? 0 : 1);
                            }
                        });
        Runtime.getRuntime().addShutdownHook(hook);
        return stop;
    }

    /** False when something hangs. */
    private static boolean awaitStop(CountDownLatch stopped, Duration limit, Thread main) {
        try {
            if (stopped.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return true;
            }
            LOG.log(
                    Level.ERROR,
                    "graceful shutdown timed out after {0} s, so the process exits; it hangs in"
                            + " {1}",
                    Long.toString(limit.toSeconds()),
                    Arrays.toString(main.getStackTrace()));
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Since the JVM began; the process itself may be older, when a script turned into it. */
    public static long millisSinceStart() {
        return System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
    }
}
