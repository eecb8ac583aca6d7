package dev.myriarch.platform.auth.token;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Stored enrollment tokens, keyed by their hash. */
public interface EnrollmentTokenStore extends TokenUsage.Store {
    /** A token of this hash, revoked and expired ones included. */
    Optional<EnrollmentToken> find(String tokenHash);

    /** Tokens of these ids that exist, revoked and expired ones included, in no order. */
    List<EnrollmentToken> findAll(Collection<UUID> ids);

    /** Valid ones first, then the newest; at most 1000, and no host credentials. */
    List<EnrollmentTokenUse> list();

    /** Empty for a host credential too. */
    Optional<EnrollmentTokenUse> use(UUID id);

    /** Whether the actor is an API token that is revoked, or was created with a revoked one. */
    boolean isRevokedCreator(String actor);

    /** Grows whenever a token or host credential is created, revoked or limited to a fleet. */
    long version();

    /** By hash, the host credentials that changed after this version, revoked ones included. */
    Map<String, EnrollmentToken> hostCredentialsAfter(long version);

    /** Also sets the fleet of the host credentials that inherit it. */
    void update(UUID id, EnrollmentToken.Settings settings);

    /** Ends the token, but not its host credentials; false when it has expired before. */
    boolean expire(UUID id, Instant now);

    /** Ends the token and its host credentials; false when it is gone or was revoked before. */
    boolean revoke(UUID id, Instant now);

    /** Stores the token unless one with this hash is there; true when it is new. */
    boolean insertIfAbsent(EnrollmentToken token, String tokenHash);
}
