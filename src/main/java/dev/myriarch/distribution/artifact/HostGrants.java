package dev.myriarch.distribution.artifact;

import dev.myriarch.lib.base.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Lets a host that is not enrolled yet load what it is to install. A grant counts as long as the
 * enrollment token that the host has shown, and no longer than its own time. Thread-safe.
 *
 * @param isLive whether an enrollment token still counts; asks the database, not a cache, so that a
 *     token that is revoked ends its grants at once on every replica
 */
public record HostGrants(DownloadTokens tokens, Duration lifetime, Predicate<UUID> isLive) {
    public HostGrants {
        Objects.requireNonNull(tokens, "tokens");
        Objects.requireNonNull(lifetime, "lifetime");
        Objects.requireNonNull(isLive, "isLive");
    }

    /**
     * @param enrollmentToken id of the token
     */
    public Secret mint(UUID enrollmentToken, ArtifactId artifact, Instant now) {
        return tokens.mintGrant(enrollmentToken, artifact, now);
    }

    /** Whether the token lets its host load this artifact now. */
    public boolean accepts(String token, ArtifactId artifact, Instant now) {
        return tokens.checkGrant(token, artifact)
                .filter(grant -> now.isBefore(grant.at().plus(lifetime)))
                .filter(grant -> isLive.test(grant.enrollmentToken()))
                .isPresent();
    }
}
