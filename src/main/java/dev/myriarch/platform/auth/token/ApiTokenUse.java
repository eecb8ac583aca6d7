package dev.myriarch.platform.auth.token;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** An API token with its last use. */
public record ApiTokenUse(ApiToken token, Optional<Instant> lastUsedAt) {
    public ApiTokenUse {
        Objects.requireNonNull(token, "token");
        Objects.requireNonNull(lastUsedAt, "lastUsedAt");
    }
}
