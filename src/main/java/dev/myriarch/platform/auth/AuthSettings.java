package dev.myriarch.platform.auth;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.platform.domain.Role;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Settings of the sign-in.
 *
 * @param developmentUsers only outside production
 * @param bootstrapAdmin the administrator that the settings name
 * @param sessionIdleTimeout a session ends when it is not used for this long
 * @param sessionLifetime a session ends this long after the sign-in at the latest
 * @param longestTokenLife of an API token that somebody makes; zero: no limit
 * @param failuresPerMinute failed sign-ins and invalid tokens per client key before it has to wait
 * @param cookieSecure true when browsers reach the server over https only
 */
public record AuthSettings(
        List<DevelopmentUser> developmentUsers,
        Optional<BootstrapAdmin> bootstrapAdmin,
        Duration sessionIdleTimeout,
        Duration sessionLifetime,
        Duration longestTokenLife,
        int failuresPerMinute,
        boolean cookieSecure) {
    public AuthSettings {
        developmentUsers = List.copyOf(developmentUsers);
        Objects.requireNonNull(bootstrapAdmin, "bootstrapAdmin");
        if (!sessionIdleTimeout.isPositive() || !sessionLifetime.isPositive()) {
            throw new IllegalArgumentException("session times must be positive");
        }
        if (failuresPerMinute < 1) {
            throw new IllegalArgumentException("failuresPerMinute must be positive");
        }
    }

    /**
     * The administrator of the settings. Both credentials are in files, which are read at each
     * sign-in: whoever changes one does not have to restart the server.
     *
     * @param token lets in once
     */
    public record BootstrapAdmin(
            String name,
            Optional<Supplier<PasswordHash>> password,
            Optional<Supplier<Secret>> token) {
        public BootstrapAdmin {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(password, "password");
            Objects.requireNonNull(token, "token");
        }
    }

    /** Somebody who signs in for development; an empty password lets nobody in. */
    public record DevelopmentUser(String name, Secret password, Role role) {
        public DevelopmentUser {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(password, "password");
            Objects.requireNonNull(role, "role");
        }
    }
}
