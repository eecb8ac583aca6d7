package dev.myriarch.sim.torture;

import dev.myriarch.lib.base.names.LowerCaseEnum;

/**
 * The outcome of one torture case.
 *
 * @param did what the server did, in a few words
 */
record CaseOutcome(Result result, String did) {
    enum Result implements LowerCaseEnum {
        PASS,
        FAIL,
        /** The server does not do what the case is about. */
        SKIPPED
    }

    static CaseOutcome of(boolean passed, String did) {
        return new CaseOutcome(passed ? Result.PASS : Result.FAIL, did);
    }

    static CaseOutcome skipped(String why) {
        return new CaseOutcome(Result.SKIPPED, why);
    }
}
