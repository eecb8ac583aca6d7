package dev.myriarch.app.restore;

import dev.myriarch.fleet.refusal.LoggedRevocation;
import dev.myriarch.platform.auth.Identity;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.evidence.VerificationKey;
import java.time.Instant;
import java.util.UUID;

/**
 * A change of an agent, a token, a user or the signing key, as a message of the server's log. Later
 * releases must be able to read these messages. {@link LoggedRevocation} is the same for hosts.
 */
public sealed interface AccessChange {
    /** The time of the change's audit event. */
    Instant at();

    /** Enrollment tokens that ended with the API token are logged separately. */
    record ApiTokenRevoked(Instant at, UUID id) implements AccessChange {}

    /** An agent was revoked or decommissioned. */
    record AgentRevoked(Instant at, AgentId id) implements AccessChange {}

    /**
     * @param id of an enrollment token, or of an agent with a host credential
     * @param fleet empty for no limit
     */
    record FleetLimitSet(Instant at, UUID id, String fleet) implements AccessChange {}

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
