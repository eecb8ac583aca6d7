package dev.myriarch.lib.base;

import java.lang.ScopedValue.CallableOp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs CPU-bound work on a platform thread and waits for the result. The operating system preempts
 * a platform thread, whereas a virtual thread that computes blocks its carrier for all others. The
 * {@link LogContext} is propagated; other scoped values and interrupts are not, so the work cannot
 * be cancelled.
 */
public final class PlatformThreadRunner {
    private PlatformThreadRunner() {}

    /** On a new thread with this name. Gives what the work gave, or throws what it threw. */
    public static <T, X extends Throwable> T call(String name, CallableOp<T, X> work) throws X {
        return call(task -> Thread.ofPlatform().name(name).daemon().start(task), work);
    }

    /** The same on one of these threads. */
    public static <T, X extends Throwable> T call(Executor threads, CallableOp<T, X> work)
            throws X {
        CallableOp<T, X> logged = LogContext.carry(work);
        CompletableFuture<CallableOp<T, X>> outcome = new CompletableFuture<>();
        threads.execute(() -> outcome.complete(attempt(logged)));
        return outcome.join().call();
    }

    private static <T, X extends Throwable> CallableOp<T, X> attempt(CallableOp<T, X> work) {
        try {
            T result = work.call();
            return () -> result;
        } catch (Throwable failure) {
            return () -> {
                throw failure;
            };
        }
    }
}
