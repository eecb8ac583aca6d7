package dev.myriarch.app.restore;

import dev.myriarch.fleet.refusal.LoggedRevocation;
import java.time.Instant;
import dev.myriarch.platform.auth.Identity;
import java.util.UUID;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.evidence.VerificationKey;

/**
 * A change of a token, a user or the signing key, as a message of the server's log. Later releases
 * must be able to read these messages. {@link LoggedRevocation} is the same for hosts.
 */
public sealed interface AccessChange {
    /** The time of the change's audit event. */
    Instant at();

    /** Stands also for what the token created. */
    record ApiTokenRevoked(Instant at, UUID id, boolean keepsEnrollmentTokens)
            implements AccessChange {}

    /** The token enrolls no further hosts. */
    record EnrollmentTokenExpired(Instant at, UUID id) implements AccessChange {}

    /** A user's state after any change, so that a later promotion cancels a demotion. */
    record UserChanged(
            Instant at,
            Identity identity,
            Rights rights,
            boolean isRoleManual,
            boolean isDisabled,
            boolean isRefused)
            implements AccessChange {}

    /** The key that signed from then on. */
    record SigningKeyRotated(Instant at, VerificationKey key) implements AccessChange {}
}
