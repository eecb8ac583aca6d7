package dev.myriarch.testing;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Lets child processes receive SIGINT. A shell starts a background job with SIGINT ignored, every
 * descendant inherits that, and neither a JVM nor a shell installs a handler for an ignored signal.
 */
final class InterruptSignal {
    private static final int SIGINT = 2;
    private static final long SIG_DFL = 0;
    private static final long SIG_IGN = 1;

    /** More than a {@code struct sigaction} of Linux or macOS; both begin with the handler. */
    private static final int SIGACTION_BYTES = 256;

    private InterruptSignal() {}

    /** Restores the default action if this process ignores SIGINT; leaves a handler in place. */
    static void stopIgnoring() {
        MethodHandle sigaction = sigaction();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment action = arena.allocate(SIGACTION_BYTES, Long.BYTES);
            call(sigaction, MemorySegment.NULL, action);
            if (action.get(JAVA_LONG, 0) == SIG_IGN) {
                action.set(JAVA_LONG, 0, SIG_DFL);
                call(sigaction, action, MemorySegment.NULL);
            }
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle sigaction() {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow("sigaction"),
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    }

    private static void call(MethodHandle sigaction, MemorySegment next, MemorySegment previous) {
        int result;
        try {
            result = (int) sigaction.invokeExact(SIGINT, next, previous);
        } catch (Throwable e) {
            throw new AssertionError("cannot call sigaction", e);
        }
        if (result != 0) {
            throw new AssertionError("sigaction failed for SIGINT");
        }
    }
}
