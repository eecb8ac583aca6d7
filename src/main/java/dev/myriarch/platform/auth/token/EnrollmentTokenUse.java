package dev.myriarch.platform.auth.token;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * An enrollment token with how it is used.
 *
 * @param agents that belong to it and cannot come with another one
 * @param hostCredentials hosts with a valid credential that was issued for it
 * @param useCount how often agents connected with it
 * @param awaitsAdmission whether it is refused since a restore
 * @param creatorRevoked whether an API token created it that is now revoked
 */
public record EnrollmentTokenUse(
        EnrollmentToken token,
        long agents,
        long hostCredentials,
        long useCount,
        Optional<Instant> lastUsedAt,
        boolean awaitsAdmission,
        boolean creatorRevoked) {
    public EnrollmentTokenUse {
        Objects.requireNonNull(token, "token");
        Objects.requireNonNull(lastUsedAt, "lastUsedAt");
    }
}
