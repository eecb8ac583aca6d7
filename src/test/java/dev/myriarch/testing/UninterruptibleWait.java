package dev.myriarch.testing;

import java.util.concurrent.CountDownLatch;

/** Blocks and ignores interrupts, as a hanging library call may. */
public final class UninterruptibleWait {
    private UninterruptibleWait() {}

    /** Returns only when {@code release} is at zero. */
    public static void await(CountDownLatch release) {
        boolean released = false;
        while (!released) {
            try {
                release.await();
                released = true;
            } catch (InterruptedException e) {
                // That is the point.
            }
        }
    }
}
