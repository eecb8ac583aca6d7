package dev.myriarch.lib.base;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Graceful shutdown of a command on SIGINT or SIGTERM: the command finishes its work within a
 * timeout, and the process exits with the command's exit code instead of the signal's. Thread-safe.
 */
public final class GracefulShutdown {
    private final Duration timeout;
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    /**
     * @param timeout how long a command may take to return after a signal
     */
    public GracefulShutdown(Duration timeout) {
        this.timeout = timeout;
    }

    /** Calls {@code stop} on a signal, which must make the command return soon. */
    public void onSignal(Runnable stop) {
        Runtime.getRuntime()
                .addShutdownHook(
                        Thread.ofPlatform()
                                .name("stop")
                                .unstarted(() -> {
                                    if (!exitCode.isDone()) {
                                        stop.run();
                                        Runtime.getRuntime().halt(await());
                                    }
                                }));
    }

    private int await() {
        try {
            return exitCode.get(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        } catch (ExecutionException | TimeoutException stuck) {
            return 1;
        }
    }

    /** Ends the process. */
    public void exit(int code) {
        exitCode.complete(code);
        System.exit(code);
    }
}
