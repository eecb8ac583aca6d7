package dev.myriarch.lib.base;

/**
 * Marks the current thread's work as part of a burst, in a scoped value. Such work can tolerate a
 * few milliseconds of delay, so a batcher further down the call stack may hold the first request
 * until others arrive. Thread-safe.
 */
public final class BurstScope {
    private static final ScopedValue<Boolean> INSIDE = ScopedValue.newInstance();

    private BurstScope() {}

    /** Runs {@code work} inside the scope if {@code isBurst}, and outside it otherwise. */
    public static void run(boolean isBurst, Runnable work) {
        if (isBurst) {
            ScopedValue.where(INSIDE, true).run(work);
        } else {
            work.run();
        }
    }

    public static boolean isActive() {
        return INSIDE.isBound();
    }
}
