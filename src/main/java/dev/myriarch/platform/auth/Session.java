package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

/**
 * A browser session.
 *
 * @param id by which people talk about it
 * @param tokenHash lower-case hex SHA-256 of the 32 bytes in the cookie
 * @param csrfToken what changing requests carry in a header
 * @param expiresAt absolute end
 */
public record Session(
        UUID id,
        String tokenHash,
        User user,
        Secret csrfToken,
        Browser browser,
        Instant createdAt,
        Instant lastUsedAt,
        Instant expiresAt) {
    public Session {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(browser, "browser");
        Objects.requireNonNull(tokenHash, "tokenHash");
        Objects.requireNonNull(user, "user");
        Objects.requireNonNull(csrfToken, "csrfToken");
        Objects.requireNonNull(createdAt, "createdAt");
        Objects.requireNonNull(lastUsedAt, "lastUsedAt");
        Objects.requireNonNull(expiresAt, "expiresAt");
    }

    /** Whether it may still be used. */
    boolean isLive(Instant now, Duration idleTimeout) {
        return now.isBefore(expiresAt)
                && now.isBefore(lastUsedAt.plus(idleTimeout))
                && user.mayEnter();
    }

    Session usedAt(Instant now) {
        return new Session(id, tokenHash, user, csrfToken, browser, createdAt, now, expiresAt);
    }
}
