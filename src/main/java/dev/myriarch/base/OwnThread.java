package dev.myriarch.base;

import java.lang.ScopedValue.CallableOp;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Does work on a thread of the system and waits for it. Such a thread shares its processor, while a
 * virtual one that computes keeps its carrier from all others. The fields of the log go along;
 * other scoped values and interrupts stay behind, so the work has to end by itself.
 */
public final class OwnThread {
    private OwnThread() {}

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
