package dev.myriarch.sim.torture;

import java.util.Locale;

/**
 * The outcome of one torture case.
 *
 * @param did what the server did, in a few words
 */
record Finding(Result result, String did) {
    enum Result {
        PASS,
        FAIL,
        /** The server does not do what the case is about. */
        SKIPPED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Finding of(boolean passed, String did) {
        return new Finding(passed ? Result.PASS : Result.FAIL, did);
    }

    static Finding skipped(String why) {
        return new Finding(Result.SKIPPED, why);
    }
}
