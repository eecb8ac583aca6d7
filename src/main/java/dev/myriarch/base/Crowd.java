package dev.myriarch.base;

/**
 * Marks work that many threads do at about the same time, and that can spare some milliseconds.
 * Whatever serves such threads together may let the first one wait for the others.
 */
public final class Crowd {
    private static final ScopedValue<Boolean> INSIDE = ScopedValue.newInstance();

    private Crowd() {}

    /** Runs {@code work} as one of a crowd if there is one, and else as it is. */
    public static void run(boolean isCrowded, Runnable work) {
        if (isCrowded) {
            ScopedValue.where(INSIDE, true).run(work);
        } else {
            work.run();
        }
    }

    public static boolean hasThisThread() {
        return INSIDE.isBound();
    }
}
