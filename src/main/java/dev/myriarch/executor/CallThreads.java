package dev.myriarch.executor;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/** Runs each call to another system on its own thread and logs its failure. Thread-safe. */
final class CallThreads implements AutoCloseable {
    private static final Logger LOG = System.getLogger("dev.myriarch.executor");

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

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
            LOG.log(Level.DEBUG, "the server stops, so it does not {0}", what);
        }
    }

    boolean isShutdown() {
        return threads.isShutdown();
    }

    /** Interrupts the running calls and waits for them. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
