package dev.myriarch.platform.auth;

import java.time.Duration;
import java.time.Instant;

/** What came of trying to sign in. */
public sealed interface LoginOutcome {
    /**
     * The user may have a session.
     *
     * @param until when it ends at the latest, whatever the settings say
     */
    record SignedIn(User user, Instant until) implements LoginOutcome {
        SignedIn(User user) {
            this(user, Instant.MAX);
        }
    }

    /** The credential is wrong, or its user is disabled; nobody is told which. */
    record Refused() implements LoginOutcome {}

    record TooMany(Duration retryAfter) implements LoginOutcome {}
}
