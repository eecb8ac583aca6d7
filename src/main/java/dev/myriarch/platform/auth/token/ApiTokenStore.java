package dev.myriarch.platform.auth.token;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stored API tokens, keyed by their hash. */
public interface ApiTokenStore extends TokenUsage.Store {
    /** A token of this hash, revoked and expired ones included. */
    Optional<ApiToken> find(String tokenHash);

    /** A token of this id, revoked and expired ones included. */
    Optional<ApiToken> find(UUID id);

    /**
     * The token as it counts now: it may do no more than its maker, ends with the token that it was
     * made with, and is not there while the person behind it is disabled or refused.
     */
    Optional<ApiToken> findBounded(String tokenHash);

    /** At most 1000 tokens, newest first, with revoked tokens at the end. */
    List<ApiTokenUse> list();

    /** Stores the token unless one with this hash is there; true when it is new. */
    boolean insertIfAbsent(ApiToken token, String tokenHash);

    /**
     * Revokes the tokens with this name and creator that are older than the one of {@code
     * tokenHash}; none when that one is revoked itself. Returns how many.
     */
    int revokeOlder(String tokenHash, String name, String creator, Instant now);
}
