package dev.myriarch.sim.torture;

import java.util.Locale;

/**
 * The outcome of one torture case.
 *
 * @param did what the server did, in a few words
 */
record CaseOutcome(Result result, String did) {
    enum Result {
        PASS,
        FAIL,
        /** The server does not do what the case is about. */
        SKIPPED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static CaseOutcome of(boolean passed, String did) {
        return new CaseOutcome(passed ? Result.PASS : Result.FAIL, did);
    }

    static CaseOutcome skipped(String why) {
        return new CaseOutcome(Result.SKIPPED, why);
    }
}
