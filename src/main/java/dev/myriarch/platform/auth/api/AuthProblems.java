package dev.myriarch.platform.auth.api;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.http.rest.ProblemException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Builds the 401 and 429 responses, each with the header that tells the client how to proceed. */
final class AuthProblems {
    private AuthProblems() {}

    /** RFC 9110 section 15.5.2 wants to know how to authenticate. */
    static ProblemException unauthorized(String detail) {
        return new ProblemException(
                ErrorCode.UNAUTHORIZED,
                detail,
                List.of(),
                Map.of("WWW-Authenticate", "Bearer realm=\"myriarch\""));
    }

    /** Says when to come back, in whole seconds and never "now". */
    static ProblemException tooMany(Duration retryAfter) {
        long seconds = Math.max(1, retryAfter.plusMillis(999).toSeconds());
        return new ProblemException(
                ErrorCode.TOO_MANY_REQUESTS,
                "too many failed attempts; try again in " + seconds + " s",
                List.of(),
                Map.of("Retry-After", Long.toString(seconds)));
    }
}
