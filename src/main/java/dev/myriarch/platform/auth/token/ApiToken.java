package dev.myriarch.platform.auth.token;

import dev.myriarch.platform.domain.Principal;
import dev.myriarch.platform.domain.Rights;
import dev.myriarch.platform.domain.Role;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * A token for programs that call the API.
 *
 * @param prefix beginning of the token, for people
 * @param createdBy reference of the principal that made it
 */
public record ApiToken(
        UUID id,
        String prefix,
        String name,
        Rights rights,
        String createdBy,
        Instant createdAt,
        Optional<Instant> expiresAt,
        Optional<Instant> revokedAt) {
    public ApiToken {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(prefix, "prefix");
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(rights, "rights");
        Objects.requireNonNull(createdBy, "createdBy");
        Objects.requireNonNull(createdAt, "createdAt");
    }

    boolean isLive(Instant now) {
        return revokedAt.isEmpty() && expiresAt.map(now::isBefore).orElse(true);
    }

    Map<String, String> auditDetails() {
        return Map.of(
                "name",
                name,
                "prefix",
                prefix,
                "role",
                role().text(),
                "fleets",
                rights.fleets().names());
    }

    public Role role() {
        return rights.role();
    }

    public Principal principal() {
        return new Principal("token:" + id, name, rights);
    }
}
