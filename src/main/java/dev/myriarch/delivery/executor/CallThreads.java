package dev.myriarch.delivery.executor;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * Calls that nobody waits for, each on a thread of its own. What goes wrong is logged. Thread-safe.
 *
 * @param <K> the subject of a call; {@link #runAlone} runs one at a time for each
 */
final class CallThreads<K> implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.executor");

    private final Set<K> busy = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads;

    CallThreads() {
        this(Executors.newVirtualThreadPerTaskExecutor());
    }

    CallThreads(ExecutorService threads) {
        this.threads = threads;
    }

    /** Work that is interrupted when the server stops. */
    interface Task {
        void run() throws InterruptedException;
    }

    /**
     * Returns at once; after {@link #close} the task is dropped.
     *
     * @param what completes "could not …" in the log
     */
    void run(String what, Task task) {
        try {
            threads.execute(() -> {
                try {
                    task.run();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } catch (LaunchException e) {
                    LOG.log(Level.WARNING, "could not {0}: {1}", what, e.text());
                } catch (RuntimeException e) {
                    // The interrupt at shutdown surfaces as all kinds of exceptions.
                    LOG.log(
                            threads.isShutdown() ? Level.DEBUG : Level.ERROR,
                            "could not " + what,
                            e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "the server is stopping, so it will not {0}", what);
        }
    }

    /** The same, unless a call about this is under way. */
    void runAlone(K subject, String what, Task task) {
        if (busy.add(subject)) {
            run(
                    what,
                    () -> {
                        try {
                            task.run();
                        } finally {
                            busy.remove(subject);
                        }
                    });
        }
    }

    boolean isBusy(K subject) {
        return busy.contains(subject);
    }

    boolean isShutdown() {
        return threads.isShutdown();
    }

    /** Interrupts the calls and waits for their end. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
